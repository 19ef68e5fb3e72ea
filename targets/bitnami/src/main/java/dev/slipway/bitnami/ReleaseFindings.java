package dev.slipway.bitnami;

import dev.slipway.core.model.PrintableText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the obstacles of a release, and what its specification leaves out. */
final class ReleaseFindings {
  /** The fix for an obstacle that no upgrade of the release removes. */
  static final String COPY =
      "copy the records into a new cluster instead, such as with MirrorMaker 2";

  private final Set<Obstacle> obstacles = new LinkedHashSet<>();
  private final Set<String> omissions = new LinkedHashSet<>();

  void refuse(String place, Object value, String expectation, String fix) {
    obstacles.add(
        new Obstacle(
            PrintableText.escaped(place), PrintableText.of(value.toString()), expectation, fix));
  }

  void omit(String omission) {
    omissions.add(PrintableText.escaped(omission));
  }

  void addAll(ReleaseFindings others) {
    obstacles.addAll(others.obstacles);
    omissions.addAll(others.omissions);
  }

  List<Obstacle> obstacles() {
    return List.copyOf(obstacles);
  }

  List<String> omissions() {
    return List.copyOf(omissions);
  }
}
