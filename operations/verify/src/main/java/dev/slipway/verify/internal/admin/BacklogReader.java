package dev.slipway.verify.internal.admin;

import dev.slipway.core.probe.ClusterAdmin.Backlog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Compares the replicas of a broker that are not in sync with their leaders. */
record BacklogReader(Admin admin) {
  Optional<Backlog> read(int broker) throws ExecutionException, TimeoutException {
    if (KafkaAdmin.answer(admin.describeCluster().nodes()).stream()
        .noneMatch(node -> node.id() == broker)) {
      return Optional.empty();
    }
    Map<TopicPartition, Integer> leaders = new HashMap<>();
    for (TopicDescription topic : TopicReader.all(admin)) {
      for (TopicPartitionInfo partition : topic.partitions()) {
        if (partition.leader() != null
            && !partition.leader().isEmpty()
            && has(partition.replicas(), broker)
            && !has(partition.isr(), broker)) {
          leaders.put(
              new TopicPartition(topic.name(), partition.partition()), partition.leader().id());
        }
      }
    }
    long bytes = 0;
    Map<TopicPartition, Long> own = leaders.isEmpty() ? Map.of() : sizes(broker);
    for (int leader : Set.copyOf(leaders.values())) {
      for (Map.Entry<TopicPartition, Long> size : sizes(leader).entrySet()) {
        if (leaders.getOrDefault(size.getKey(), -1) == leader) {
          bytes += Math.max(0, size.getValue() - own.getOrDefault(size.getKey(), 0L));
        }
      }
    }
    return Optional.of(new Backlog(leaders.size(), bytes));
  }

  private static boolean has(List<Node> nodes, int broker) {
    return nodes.stream().anyMatch(node -> node.id() == broker);
  }

  private Map<TopicPartition, Long> sizes(int broker) throws ExecutionException, TimeoutException {
    Map<TopicPartition, Long> sizes = new HashMap<>();
    KafkaAdmin.answer(admin.describeLogDirs(List.of(broker)).allDescriptions())
        .values()
        .forEach(
            folders ->
                folders
                    .values()
                    .forEach(
                        folder ->
                            folder
                                .replicaInfos()
                                .forEach(
                                    (partition, replica) -> sizes.put(partition, replica.size()))));
    return sizes;
  }
}
