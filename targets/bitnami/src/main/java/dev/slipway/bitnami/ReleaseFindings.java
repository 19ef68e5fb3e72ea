package dev.slipway.bitnami;

import dev.slipway.core.internal.finding.OmissionOrder;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.problem.Omission;
import dev.slipway.core.problem.Omission.Impact;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Collects the obstacles of a release, and what its specification leaves out. */
final class ReleaseFindings {
  /** The fix for an obstacle that no upgrade of the release removes. */
  static final String COPY =
      "copy the records into a new cluster instead, such as with MirrorMaker 2";

  private final Set<Obstacle> obstacles = new LinkedHashSet<>();
  private final Set<Omission> omissions = new LinkedHashSet<>();

  /**
   * Adds an obstacle.
   *
   * @param expectation the expected value, or sentences in which <code>{value}</code> stands for
   *     the printable value
   */
  void refuse(String place, Object value, String expectation, String fix) {
    obstacles.add(
        new Obstacle(
            PrintableText.escaped(place),
            PrintableText.of(value.toString()),
            expectation.replace("{value}", PrintableText.of(text(value))),
            fix));
  }

  private static String text(Object value) {
    if (value instanceof Collection<?> items) {
      return items.isEmpty() ? "none" : ShortList.of(List.copyOf(items), 10);
    }
    return value.toString();
  }

  void omit(Impact impact, String text) {
    omissions.add(new Omission(impact, PrintableText.escaped(text)));
  }

  void omit(Omission omission) {
    omit(omission.impact(), omission.text());
  }

  /** Adds the prefix of a subchart to the fixes of the obstacles at the selected places. */
  void prefixValues(String prefix, Predicate<String> places) {
    List<Obstacle> found = obstacles();
    obstacles.clear();
    for (Obstacle one : found) {
      String fix = one.fix();
      if (places.test(one.place())) {
        fix +=
            "; the values of this subchart need the prefix '" + PrintableText.escaped(prefix) + "'";
      }
      obstacles.add(new Obstacle(one.place(), one.value(), one.expectation(), fix));
    }
  }

  void addAll(ReleaseFindings others) {
    obstacles.addAll(others.obstacles);
    omissions.addAll(others.omissions);
  }

  List<Obstacle> obstacles() {
    return List.copyOf(obstacles);
  }

  /** Returns the omissions, the worst first. */
  List<Omission> omissions() {
    return OmissionOrder.ranked(omissions);
  }
}
