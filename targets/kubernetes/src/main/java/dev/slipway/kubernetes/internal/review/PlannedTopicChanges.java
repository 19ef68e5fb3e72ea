package dev.slipway.kubernetes.internal.review;

import dev.slipway.core.model.Secrets;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.replica.PartitionReplicas;
import dev.slipway.kubernetes.internal.json.JsonLeaves;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Compares the topics of two plans. */
public final class PlannedTopicChanges {
  private PlannedTopicChanges() {}

  /**
   * Returns the changes by topic, with the settings that are deleted. A topic that is left out
   * stays as it is.
   */
  public static Map<String, String> of(List<TopicPlan> deployed, List<TopicPlan> next) {
    Map<String, TopicPlan> before =
        deployed.stream().collect(Collectors.toMap(TopicPlan::name, topic -> topic));
    Map<String, String> changes = new TreeMap<>();
    for (TopicPlan topic : next) {
      TopicPlan former = before.get(topic.name());
      if (former == null) {
        changes.put(topic.name(), "it is new, with " + fields(topic));
      } else if (!former.equals(topic)) {
        Map<String, String> one = fields(former);
        Map<String, String> other = fields(topic);
        changes.put(
            topic.name(),
            JsonLeaves.differing(one, other).stream()
                .map(
                    key ->
                        key
                            + " "
                            + JsonLeaves.change(
                                one.get(key), other.get(key), Secrets.isSecret(key)))
                .collect(Collectors.joining(", ")));
      }
    }
    changes.values().removeIf(String::isEmpty);
    return changes;
  }

  /** Returns how added brokers change the topics that the specification doesn't have. */
  public static Map<String, String> ofAddedBrokers(ClusterPlan deployed, ClusterPlan next) {
    int before = deployed.brokers().size();
    int after = next.brokers().size();
    Map<String, String> changes = new TreeMap<>();
    if (after <= before) {
      return changes;
    }
    changes.put(
        ClusterPlan.PROBE_TOPIC, "partitions " + before + " → " + after + ", one for each broker");
    BiConsumer<String, String> grow =
        (topic, setting) -> {
          Optional<String> former = deployed.brokers().get(0).config().value(setting);
          next.brokers()
              .get(0)
              .config()
              .value(setting)
              .filter(value -> former.isPresent() && !former.get().equals(value))
              .ifPresent(
                  value ->
                      changes.put(
                          topic, "replicas " + former.get() + " → " + value + ", if it exists"));
        };
    PartitionReplicas.OF_KAFKA.forEach(grow);
    if (before == 1) {
      grow.accept("of any client", "default.replication.factor");
    } else if (!minimum(deployed).equals(minimum(next))) {
      changes.put(
          "of any client", "more replicas, if it has between 2 and the new min.insync.replicas");
    }
    return changes;
  }

  private static Optional<String> minimum(ClusterPlan plan) {
    return plan.brokers().get(0).config().value("min.insync.replicas");
  }

  private static Map<String, String> fields(TopicPlan topic) {
    Map<String, String> fields = new TreeMap<>(topic.settings());
    fields.put("partitions", Integer.toString(topic.partitions()));
    fields.put("replicas", Integer.toString(topic.replicas()));
    return fields;
  }
}
