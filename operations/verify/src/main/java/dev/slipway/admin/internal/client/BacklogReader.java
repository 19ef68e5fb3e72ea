package dev.slipway.admin.internal.client;

import static dev.slipway.admin.internal.request.TopicReader.ids;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.internal.admin.ClusterAdmin.Backlog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Compares the replicas of a broker that are not in sync with their leaders. */
record BacklogReader(KafkaRequests kafka) {
  Optional<Backlog> read(int broker) {
    if (!ids(kafka.brokers()).contains(broker)) {
      return Optional.empty();
    }
    Map<TopicPartition, Integer> leaders = new HashMap<>();
    new TopicReader(kafka)
        .partitions()
        .forEach((key, partition) -> {
          if (TopicReader.leader(partition) >= 0
              && ids(partition.replicas()).contains(broker)
              && !ids(partition.isr()).contains(broker)) {
            leaders.put(key, TopicReader.leader(partition));
          }
        });
    long bytes = 0;
    Map<TopicPartition, Long> own =
        leaders.isEmpty() ? Map.of() : kafka.replicaSizes(List.of(broker));
    for (int leader : Set.copyOf(leaders.values())) {
      for (Map.Entry<TopicPartition, Long> size : kafka.replicaSizes(List.of(leader)).entrySet()) {
        if (leaders.getOrDefault(size.getKey(), -1) == leader) {
          bytes += Math.max(0, size.getValue() - own.getOrDefault(size.getKey(), 0L));
        }
      }
    }
    return Optional.of(new Backlog(leaders.size(), bytes));
  }
}
