package dev.slipway.kubernetes.internal.step.setting;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.kubernetes.internal.call.state.SecondCopy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The record of the partitions that have a temporary second replica. */
public final class SecondCopies {
  private SecondCopies() {}

  /** Returns the record of a partition with its only replica. */
  public static SecondCopy of(PartitionReplicas partition) {
    return new SecondCopy(partition.topic(), partition.partition(), partition.brokers().get(0));
  }

  /** Returns the topics in a record. */
  public static Set<String> topics(Set<SecondCopy> noted) {
    return noted.stream().map(SecondCopy::topic).collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns a partition without its temporary replica; empty if it has none. */
  public static Optional<PartitionReplicas> alone(
      PartitionReplicas partition, Set<SecondCopy> noted) {
    if (partition.brokers().size() != 2) {
      return Optional.empty();
    }
    return partition.brokers().stream()
        .map(broker ->
            new PartitionReplicas(
                partition.topic(), partition.partition(), List.of(broker), partition.bytes()))
        .filter(alone -> noted.contains(of(alone)))
        .findFirst();
  }

  /** Replaces the numbers of replicas in some states by those without temporary replicas. */
  static void leaveOut(Set<SecondCopy> noted, Map<String, TopicState> states, ClusterAdmin admin) {
    Set<String> topics = topics(noted);
    topics.retainAll(states.keySet());
    if (topics.isEmpty()) {
      return;
    }
    admin.assignments().stream()
        .filter(partition -> topics.contains(partition.topic()))
        .collect(
            Collectors.groupingBy(
                PartitionReplicas::topic,
                Collectors.summarizingInt(
                    partition -> alone(partition, noted).orElse(partition).brokers().size())))
        .forEach((topic, counts) ->
            states.computeIfPresent(
                topic,
                (same, state) ->
                    new TopicState(
                        state.partitions(),
                        counts.getMin(),
                        counts.getMax(),
                        state.settings(),
                        state.own())));
  }
}
