package dev.slipway.verify.internal.admin;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;

/** Finds a partition that would have too few replicas in sync while a broker restarts. */
record RestartCheck(Admin admin) {
  Optional<String> whyNot(int broker) throws ExecutionException, TimeoutException {
    // The minimum matters only for topics with another replica that is not in sync.
    List<TopicDescription> topics =
        TopicReader.all(admin).stream()
            .filter(
                topic ->
                    topic.partitions().stream()
                        .anyMatch(
                            partition ->
                                reason(broker, topic.name(), partition, Integer.MAX_VALUE)
                                    .isPresent()))
            .toList();
    Map<String, Integer> minimums =
        TopicMinimums.inForce(admin, topics.stream().map(TopicDescription::name).toList());
    for (TopicDescription topic : topics) {
      for (TopicPartitionInfo partition : topic.partitions()) {
        Optional<String> reason =
            reason(broker, topic.name(), partition, minimums.getOrDefault(topic.name(), 1));
        if (reason.isPresent()) {
          return reason;
        }
      }
    }
    return Optional.empty();
  }

  static Optional<String> reason(
      int broker, String topic, TopicPartitionInfo partition, int minimum) {
    boolean replica = partition.replicas().stream().anyMatch(node -> node.id() == broker);
    int needed = Math.min(minimum, partition.replicas().size() - 1);
    long left = partition.isr().stream().filter(node -> node.id() != broker).count();
    return !replica || left >= needed
        ? Optional.empty()
        : Optional.of(
            topic
                + "-"
                + partition.partition()
                + " would have "
                + left
                + " of "
                + needed
                + " replicas in sync");
  }
}
