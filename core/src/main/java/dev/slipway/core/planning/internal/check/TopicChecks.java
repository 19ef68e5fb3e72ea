package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Checks the names of topics for reserved and duplicate ones. */
public final class TopicChecks {
  private static final Set<String> RESERVED = Set.of("__cluster_metadata", ClusterPlan.PROBE_TOPIC);

  /** The internal topics that Kafka lets clients create. */
  private static final Set<String> INTERNAL =
      Set.of(
          "__consumer_offsets",
          "__transaction_state",
          "__share_group_state",
          "__remote_log_metadata");

  private TopicChecks() {}

  static void run(PlanningContext inputs, ProblemList problems) {
    Map<String, String> seen = new HashMap<>();
    for (TopicSpec topic : inputs.spec().kafka().topics()) {
      String name = topic.name();
      String place = "kafka.topics[" + name + "]";
      // Kafka's metrics replace dots by underscores, so Kafka refuses names that differ only in
      // these.
      String metric = name.replace('.', '_');
      if (RESERVED.contains(metric) || INTERNAL.contains(metric)) {
        problems.add(
            RESERVED.contains(metric) ? Severity.ERROR : inputs.productionSeverity(),
            ProblemCode.TOPIC_RESERVED,
            place,
            name,
            "The name collides with an internal topic of Kafka or Slipway. Dots and"
                + " underscores count as equal.",
            "rename the topic");
      }
      String other = seen.putIfAbsent(metric, name);
      if (other != null) {
        problems.error(
            ProblemCode.TOPIC_DUPLICATE,
            place,
            name,
            other.equals(name)
                ? "The topic is declared twice."
                : "The name collides with topic '"
                    + PrintableText.of(other)
                    + "', since Kafka treats dots and underscores as equal.",
            "keep one of the two declarations, and rename or remove the other");
      }
    }
  }
}
