package dev.slipway.kubernetes.internal.engine.review;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.internal.call.session.SkippedEntities;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the work that a change of the specification suggests, but that no deployment does. */
final class RemainingWork {
  private RemainingWork() {}

  /** Returns a warning for each topic that stays in Kafka, and one for brokers that are added. */
  static List<Problem> of(ClusterSpec deployed, ClusterSpec next) {
    Set<String> specified =
        next.kafka().topics().stream().map(TopicSpec::name).collect(Collectors.toSet());
    List<Problem> warnings = new ArrayList<>();
    for (TopicSpec topic : deployed.kafka().topics()) {
      if (!specified.contains(topic.name())) {
        warnings.add(
            SkippedEntities.topic(
                topic.name(),
                "The specification no longer has this topic. It stays in Kafka with its records.",
                "only if its records may be lost, delete the topic with "
                    + Operation.DELETE_TOPICS.naming(List.of(topic.name()))));
      }
    }
    if (next.kafka().brokers() > deployed.kafka().brokers()) {
      warnings.add(
          new Problem(
              ProblemCode.PART_SKIPPED,
              Severity.WARNING,
              "kafka.brokers",
              Integer.toString(next.kafka().brokers()),
              "Existing partitions stay on their brokers. Kafka doesn't move them to new ones.",
              "to spread them over all brokers, run "
                  + Operation.REBALANCE
                  + " after the deployment"));
    }
    return warnings;
  }
}
