package dev.slipway.admin.internal.client;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.internal.admin.ReplicaSizes;
import dev.slipway.core.internal.replica.PartitionReplicas;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.TopicPartition;

/** Reads the reassignments that are running. */
record Reassignments(KafkaRequests kafka) {

  /**
   * A running reassignment.
   *
   * @param former the replicas before it
   * @param next the partition with its replicas after it
   */
  record Move(List<Integer> former, PartitionReplicas next) {
    List<Integer> adding() {
      return without(next.brokers(), former);
    }

    /** Checks whether the former replicas run, and no new one stands in for one of them. */
    boolean canBeCanceled(Set<Integer> running, List<Integer> inSync) {
      return running.containsAll(former)
          && (inSync.containsAll(former) || Collections.disjoint(inSync, adding()));
    }
  }

  Map<TopicPartition, Move> read() {
    Map<TopicPartition, Move> moves = new HashMap<>();
    kafka
        .await(kafka.admin().listPartitionReassignments().reassignments())
        .forEach((key, move) ->
            moves.put(
                key,
                new Move(
                    without(move.replicas(), move.addingReplicas()),
                    new PartitionReplicas(
                        key.topic(),
                        key.partition(),
                        without(move.replicas(), move.removingReplicas()),
                        0))));
    return moves;
  }

  private static List<Integer> without(List<Integer> brokers, List<Integer> others) {
    return brokers.stream().filter(broker -> !others.contains(broker)).toList();
  }

  /** Reads the sizes of all replicas, with the reassignments of some partitions. */
  ReplicaSizes sizes(Predicate<TopicPartition> which) {
    Map<String, List<Integer>> adding = new HashMap<>();
    read()
        .forEach((key, move) -> {
          if (which.test(key)) {
            adding.put(move.next().name(), move.adding());
          }
        });
    List<Integer> running = TopicReader.ids(kafka.brokers());
    Map<Integer, Map<String, Long>> sizes = new HashMap<>();
    Map<Integer, Long> free = new HashMap<>();
    kafka
        .dataFolders(running)
        .forEach((broker, response) ->
            response
                .value()
                .ifPresent(folders -> {
                  sizes.put(broker, byName(folders));
                  for (LogDirDescription folder : folders.values()) {
                    usableBytes(folder).ifPresent(bytes -> free.merge(broker, bytes, Long::sum));
                  }
                }));
    return new ReplicaSizes(
        sizes, Set.copyOf(without(running, List.copyOf(sizes.keySet()))), free, adding);
  }

  private static Map<String, Long> byName(Map<String, LogDirDescription> folders) {
    Map<String, Long> sizes = new HashMap<>();
    for (LogDirDescription folder : folders.values()) {
      folder
          .replicaInfos()
          .forEach((key, replica) -> sizes.merge(key.toString(), replica.size(), Math::max));
    }
    return sizes;
  }

  /** Returns the free space, which Kafka and its clients know from 3.3 on. */
  private static OptionalLong usableBytes(LogDirDescription folder) {
    try {
      return folder.usableBytes();
    } catch (LinkageError olderClients) {
      return OptionalLong.empty();
    }
  }
}
