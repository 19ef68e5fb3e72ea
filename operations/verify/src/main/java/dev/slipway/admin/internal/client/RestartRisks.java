package dev.slipway.admin.internal.client;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;

/** Finds the reasons why the other brokers can't take the place of one that restarts. */
final class RestartRisks {
  /** The age of metadata that counts as current. A broker fetches at least twice a second. */
  private static final long CURRENT_MILLIS = 2_000;

  private RestartRisks() {}

  /** Compares the times at which nodes have last had all metadata, by their ids. */
  static Optional<String> whyNotInformed(
      int broker, List<Integer> brokers, Map<Integer, Long> caughtUp) {
    // All times are those of the leader, which is always caught up.
    long oldest = Collections.max(caughtUp.values()) - CURRENT_MILLIS;
    List<Integer> behind =
        brokers.stream()
            .filter(id -> id != broker && caughtUp.getOrDefault(id, Long.MIN_VALUE) < oldest)
            .sorted()
            .toList();
    return behind.isEmpty()
        ? Optional.empty()
        : Optional.of("brokers " + behind + " lack the current metadata");
  }

  /** Returns the topics for which {@code min.insync.replicas} decides. */
  static List<TopicDescription> withOtherReplicaBehind(
      int broker, Collection<TopicDescription> topics) {
    return topics.stream()
        .filter(topic -> whyNot(broker, List.of(topic), Map.of()).isPresent())
        .toList();
  }

  /**
   * Returns the first partition that needs the broker. A topic without a minimum needs all others.
   */
  static Optional<String> whyNot(
      int broker, List<TopicDescription> topics, Map<String, Integer> minimums) {
    return topics.stream()
        .flatMap(topic ->
            topic.partitions().stream()
                .flatMap(partition ->
                    reason(
                        broker,
                        topic.name(),
                        partition,
                        minimums.getOrDefault(topic.name(), Integer.MAX_VALUE))
                        .stream()))
        .findFirst();
  }

  static Optional<String> reason(
      int broker, String topic, TopicPartitionInfo partition, int minimum) {
    boolean replica = partition.replicas().stream().anyMatch(node -> node.id() == broker);
    int needed = Math.min(minimum, partition.replicas().size() - 1);
    long left = partition.isr().stream().filter(node -> node.id() != broker).count();
    // The restart of a replica that is out of sync takes nothing away, and may repair it.
    boolean isBehind = left > 0 && left == partition.isr().size();
    return !replica || isBehind || left >= needed
        ? Optional.empty()
        : Optional.of(
            topic
                + "-"
                + partition.partition()
                + " would have "
                + left
                + " of "
                + needed
                + " required replicas in sync");
  }
}
