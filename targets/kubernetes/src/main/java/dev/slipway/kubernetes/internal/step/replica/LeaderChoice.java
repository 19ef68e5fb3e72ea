package dev.slipway.kubernetes.internal.step.replica;

import dev.slipway.core.internal.protocol.LogEnd;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.kubernetes.internal.call.pods.WaitingBroker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * The leaders for partitions that have lost their replicas in sync.
 *
 * @param leaders the broker with the latest records of each partition
 * @param undecided the partitions that have a replica whose end is unknown, by that broker
 */
public record LeaderChoice(
    Map<PartitionReplicas, Integer> leaders, Map<Integer, List<PartitionReplicas>> undecided) {

  /**
   * Chooses the leaders. A partition gets none while a broker that may have its latest records
   * doesn't respond.
   *
   * @param withData the brokers that may have records, and don't wait
   * @param waiting the brokers that wait. They lead again where their volumes may have the latest
   *     records.
   * @param ends the ends of the logs of those that have responded, by broker
   */
  public static LeaderChoice of(
      List<PartitionReplicas> partitions,
      Set<Integer> withData,
      Map<Integer, WaitingBroker> waiting,
      Map<Integer, Map<PartitionReplicas, LogEnd>> ends) {
    Map<PartitionReplicas, Integer> leaders = new LinkedHashMap<>();
    Map<Integer, List<PartitionReplicas>> undecided = new TreeMap<>();
    for (PartitionReplicas partition : partitions) {
      if (mayHaveLatest(waiting, partition)) {
        continue;
      }
      List<Integer> candidates = partition.brokers().stream().filter(withData::contains).toList();
      List<Integer> silent =
          candidates.stream()
              .filter(broker -> !ends.getOrDefault(broker, Map.of()).containsKey(partition))
              .toList();
      silent.forEach(
          broker -> undecided.computeIfAbsent(broker, first -> new ArrayList<>()).add(partition));
      if (silent.isEmpty()) {
        // Of equal replicas, the preferred one wins.
        candidates.stream()
            .reduce(
                BinaryOperator.maxBy(
                    Comparator.comparing(broker ->
                        Objects.requireNonNull(
                            ends.getOrDefault(broker, Map.of()).get(partition)))))
            .ifPresent(leader -> leaders.put(partition, leader));
      }
    }
    return new LeaderChoice(leaders, undecided);
  }

  /**
   * Returns the brokers that can't start before each other, with the partitions that keep them
   * waiting. Each of these partitions may have its latest records on another one of these brokers.
   */
  public static Map<Integer, List<String>> waitingForEachOther(
      List<PartitionReplicas> partitions, Map<Integer, WaitingBroker> waiting) {
    Map<Integer, WaitingBroker> stuck = new HashMap<>(waiting);
    while (true) {
      Map<Integer, List<String>> blocked = new TreeMap<>();
      stuck.forEach((broker, wait) ->
          partitions.stream()
              .filter(one -> wait.lacking().contains(one.name()) && mayHaveLatest(stuck, one))
              .forEach(one ->
                  blocked.computeIfAbsent(broker, first -> new ArrayList<>()).add(one.name())));
      if (!stuck.keySet().retainAll(blocked.keySet())) {
        return blocked;
      }
    }
  }

  private static boolean mayHaveLatest(
      Map<Integer, WaitingBroker> waiting, PartitionReplicas partition) {
    return partition.brokers().stream()
        .map(waiting::get)
        .anyMatch(wait -> wait != null && wait.mayHaveLatest(partition.name()));
  }
}
