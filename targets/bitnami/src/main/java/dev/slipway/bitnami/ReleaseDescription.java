package dev.slipway.bitnami;

import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.Omission;
import dev.slipway.kubernetes.internal.engine.takeover.TakeoverChecks;
import dev.slipway.verify.internal.source.JavaSource;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The specification of a release, with everything that it can't express. It contains no password.
 */
public final class ReleaseDescription {
  private final ClusterSpec spec;
  private final List<Obstacle> obstacles;
  private final List<Omission> omissions;

  ReleaseDescription(ClusterSpec spec, List<Obstacle> obstacles, List<Omission> omissions) {
    this.spec = spec;
    this.obstacles = List.copyOf(obstacles);
    this.omissions = List.copyOf(omissions);
  }

  /**
   * Returns the specification, with the topics of the cluster and the versions that replace
   * Bitnami's images. It may be incomplete if there are obstacles.
   */
  public ClusterSpec spec() {
    return spec;
  }

  /** Returns all reasons why the release can't be taken over with {@link #spec()}. */
  public List<Obstacle> obstacles() {
    return obstacles;
  }

  /** Returns the texts of {@link #rankedOmissions()}. */
  public List<String> omissions() {
    return omissions.stream().map(Omission::text).toList();
  }

  /** Returns each part of the release that will differ after a takeover, the worst impact first. */
  public List<Omission> rankedOmissions() {
    return omissions;
  }

  /**
   * Returns the source of a class whose method {@code spec()} returns the specification.
   *
   * @param className the name of the class, such as {@code com.example.Production}
   */
  public String toJava(String className) {
    return new JavaSource(spec, ExposureSource::of).of(className);
  }

  @Override
  public String toString() {
    return "%s: %s, %s, %s"
            .formatted(
                spec.name(),
                Quantities.count(spec.kafka().brokers(), "broker"),
                Quantities.count(spec.kafka().topics().size(), "topic"),
                Quantities.count(obstacles.size(), "obstacle"))
        + Stream.concat(obstacles.stream(), omissions.stream().map(omission -> "note: " + omission))
            .map(line -> "\n  - " + line)
            .collect(Collectors.joining())
        + (obstacles.isEmpty() ? "" : "\n" + TakeoverChecks.SAFE_UPGRADE);
  }
}
