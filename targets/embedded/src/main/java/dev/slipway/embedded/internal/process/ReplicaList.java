package dev.slipway.embedded.internal.process;

import dev.slipway.core.internal.replica.PartitionReplicas;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The partitions of a cluster, in the format that child JVMs write and read.
 *
 * @param partitions all partitions
 * @param withOwnMinimum the topics that have a {@code min.insync.replicas} of their own
 */
public record ReplicaList(List<PartitionReplicas> partitions, Set<String> withOwnMinimum) {
  /** Creates a list with copies of the collections. */
  public ReplicaList {
    partitions = List.copyOf(partitions);
    withOwnMinimum = Set.copyOf(withOwnMinimum);
  }

  /** Reads four fields for each partition: topic, number, brokers, and the topic's own minimum. */
  static ReplicaList of(List<String> fields) {
    List<PartitionReplicas> partitions = new ArrayList<>();
    Set<String> withOwnMinimum = new HashSet<>();
    for (int i = 0; i + 3 < fields.size(); i += 4) {
      String topic = fields.get(i);
      partitions.add(
          new PartitionReplicas(
              topic,
              Integer.parseInt(fields.get(i + 1)),
              Stream.of(fields.get(i + 2).split(",", -1)).map(Integer::valueOf).toList(),
              0));
      if (Boolean.parseBoolean(fields.get(i + 3))) {
        withOwnMinimum.add(topic);
      }
    }
    return new ReplicaList(partitions, withOwnMinimum);
  }

  /** Writes three fields for each partition: topic, number, and brokers. */
  static List<String> fields(List<PartitionReplicas> partitions) {
    return partitions.stream()
        .flatMap(partition ->
            Stream.of(
                partition.topic(),
                Integer.toString(partition.partition()),
                partition.brokers().stream().map(String::valueOf).collect(Collectors.joining(","))))
        .toList();
  }
}
