package dev.slipway.junit5;

import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.target.Deployment;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Replaces the fixes of problems that name methods of the specification, which {@link
 * SlipwayCluster} doesn't have.
 */
final class AnnotationFixes {
  private static final Pattern CALL = Pattern.compile("\\w\\(");

  /** The attributes, by the beginning of the place of a problem. */
  private static final Map<String, String> ATTRIBUTES =
      Map.of(
          "name",
          "name",
          "zookeeper",
          "zookeeper",
          "kafka.brokers",
          "brokers",
          "kafka.version",
          "kafkaVersion",
          "kafka.settings",
          "brokerSettings",
          "kafka.topics",
          "topics or partitions");

  private AnnotationFixes() {}

  static Deployment naming(Supplier<? extends Deployment> launch, String cluster) {
    try {
      return launch.get();
    } catch (InvalidPlanException e) {
      throw new InvalidPlanException(
          cluster, "@SlipwayCluster", e.problems().stream().map(AnnotationFixes::of).toList());
    }
  }

  static Problem of(Problem problem) {
    String fix = problem.fix();
    if (problem.place().equals("zookeeper.version") || fix.contains("kraft(")) {
      fix = "set zookeeper = 0";
    } else if (CALL.matcher(fix).find()) {
      fix =
          ATTRIBUTES.entrySet().stream()
                  .filter(attribute -> problem.place().startsWith(attribute.getKey()))
                  .findAny()
                  .map(attribute -> "change " + attribute.getValue() + ", or ")
                  .orElse("")
              + "with a ClusterExtension: "
              + fix;
    }
    return new Problem(
        problem.code(),
        problem.severity(),
        problem.place(),
        problem.value(),
        problem.expectation(),
        fix);
  }
}
