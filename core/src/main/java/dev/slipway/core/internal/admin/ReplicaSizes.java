package dev.slipway.core.internal.admin;

import dev.slipway.core.internal.replica.PartitionReplicas;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The sizes of the replicas on the running brokers, in bytes.
 *
 * @param byBroker the sizes by the name of the partition, for each broker that has responded
 * @param unread the running brokers that haven't responded
 * @param free the free space of the brokers that report it
 * @param adding the brokers that get a replica in a running reassignment, by the partition's name
 */
public record ReplicaSizes(
    Map<Integer, Map<String, Long>> byBroker,
    Set<Integer> unread,
    Map<Integer, Long> free,
    Map<String, List<Integer>> adding) {

  /** Returns the size of all replicas on a broker. */
  public long held(int broker) {
    return on(broker).values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns the bytes that the running reassignments have yet to copy. */
  public long remaining() {
    return toReceive(List.of(), List.of()).values().stream().mapToLong(Long::longValue).sum();
  }

  /**
   * Returns the bytes that each broker receives in the running reassignments and in further ones.
   *
   * @param present the partitions, each with the brokers that have or get a replica already
   * @param moves the partitions that change, with their new replicas
   */
  public Map<Integer, Long> toReceive(
      List<PartitionReplicas> present, List<PartitionReplicas> moves) {
    Map<String, List<Integer>> before = new HashMap<>();
    present.forEach(partition -> before.put(partition.name(), partition.brokers()));
    Map<String, Set<Integer>> receivers = new HashMap<>();
    adding.forEach((name, brokers) -> receivers.put(name, new HashSet<>(brokers)));
    for (PartitionReplicas move : moves) {
      Set<Integer> added = new HashSet<>(move.brokers());
      before.getOrDefault(move.name(), List.of()).forEach(added::remove);
      receivers.computeIfAbsent(move.name(), first -> new HashSet<>()).addAll(added);
    }
    Map<Integer, Long> bytes = new TreeMap<>();
    receivers.forEach((name, brokers) -> {
      long largest = largest(name);
      brokers.forEach(broker -> bytes.merge(broker, largest - size(broker, name), Long::sum));
    });
    return bytes;
  }

  /** Returns the sizes after brokers have got these replicas. */
  public ReplicaSizes after(List<PartitionReplicas> moves) {
    Map<Integer, Map<String, Long>> sizes = new HashMap<>();
    byBroker.forEach((broker, own) -> sizes.put(broker, new HashMap<>(own)));
    Map<Integer, Long> left = new HashMap<>(free);
    for (PartitionReplicas move : moves) {
      long largest = largest(move.name());
      for (int broker : move.brokers()) {
        left.computeIfPresent(broker, (id, bytes) -> bytes - largest + size(id, move.name()));
        Optional.ofNullable(sizes.get(broker)).ifPresent(own -> own.put(move.name(), largest));
      }
    }
    return new ReplicaSizes(sizes, unread, left, adding);
  }

  private long largest(String partition) {
    return byBroker.keySet().stream().mapToLong(broker -> size(broker, partition)).max().orElse(0);
  }

  private long size(int broker, String partition) {
    return on(broker).getOrDefault(partition, 0L);
  }

  private Map<String, Long> on(int broker) {
    return byBroker.getOrDefault(broker, Map.of());
  }
}
