package dev.slipway.core.internal.replica;

import dev.slipway.core.plan.ClusterPlan;
import java.util.List;
import java.util.Map;

/**
 * The current or the intended replicas of a partition.
 *
 * @param topic the name of the topic
 * @param partition the number of the partition in its topic
 * @param brokers the ids of the brokers that have a replica, without duplicates; the first is the
 *     preferred leader
 * @param bytes the size of the largest replica; 0 if unknown
 */
public record PartitionReplicas(String topic, int partition, List<Integer> brokers, long bytes) {
  /** Kafka's internal topics, each with the broker setting for its number of replicas. */
  public static final Map<String, String> OF_KAFKA =
      Map.of(
          "__consumer_offsets",
          "offsets.topic.replication.factor",
          "__share_group_state",
          "share.coordinator.state.topic.replication.factor",
          "__transaction_state",
          "transaction.state.log.replication.factor");

  /** Creates an instance with a copy of the list. */
  public PartitionReplicas {
    brokers = List.copyOf(brokers);
  }

  /** Returns whether Kafka creates the topic automatically, also after it was deleted. */
  public boolean isOfKafka() {
    return OF_KAFKA.containsKey(topic);
  }

  /** Returns whether the partition belongs to the topic that probes write to. */
  public boolean isOfProbes() {
    return topic.equals(ClusterPlan.PROBE_TOPIC);
  }

  /** Returns a name such as {@code orders-0}. */
  public String name() {
    return topic + "-" + partition;
  }

  PartitionReplicas on(List<Integer> others) {
    return new PartitionReplicas(topic, partition, others, bytes);
  }

  /** Returns a text such as {@code orders-0 on [1, 2]}. */
  @Override
  public String toString() {
    return name() + " on " + brokers;
  }
}
