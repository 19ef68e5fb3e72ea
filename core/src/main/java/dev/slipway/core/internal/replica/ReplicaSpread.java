package dev.slipway.core.internal.replica;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Assigns replicas of partitions to brokers. The replicas of a partition are distributed over racks
 * at least as well as before, replicas and leaders are balanced between brokers, and no more
 * replicas are moved than necessary. A pure function: the same arguments give the same result.
 */
public final class ReplicaSpread {
  private final Map<Integer, String> racks;
  private final List<PartitionReplicas> partitions;
  private final Map<Integer, Integer> held = new TreeMap<>();
  private final Map<Integer, Integer> led = new TreeMap<>();

  private ReplicaSpread(List<PartitionReplicas> partitions, Map<Integer, String> racks) {
    this.racks = new TreeMap<>(racks);
    this.partitions = new ArrayList<>(partitions);
    for (Integer broker : racks.keySet()) {
      held.put(broker, 0);
      led.put(broker, 0);
    }
    partitions.forEach(partition -> count(partition, 1));
  }

  private void count(PartitionReplicas partition, int by) {
    partition.brokers().forEach(broker -> add(held, broker, by));
    add(led, partition.brokers().get(0), by);
  }

  private static void add(Map<Integer, Integer> counts, int broker, int by) {
    counts.computeIfPresent(broker, (id, count) -> count + by);
  }

  /**
   * Moves replicas away from brokers that are removed. Replicas on the remaining brokers stay.
   *
   * @param partitions all partitions with their current replicas
   * @param racks the racks of the remaining brokers, by broker id; an empty text if a broker has
   *     none
   * @return the partitions that change, with their new replicas
   * @throws IllegalArgumentException if a partition has more replicas than there are brokers
   */
  public static List<PartitionReplicas> within(
      List<PartitionReplicas> partitions, Map<Integer, String> racks) {
    ReplicaSpread spread = new ReplicaSpread(partitions, racks);
    spread.partitions.replaceAll(spread::moveToRemainingBrokers);
    return spread.changedFrom(partitions);
  }

  /**
   * Returns the partitions that have to change, so that all replicas are on the remaining brokers.
   *
   * @param racks the racks of the remaining brokers, by id
   * @param mayLoseReplicas selects the partitions that get fewer replicas if there are too few
   *     brokers
   */
  public static List<PartitionReplicas> drained(
      List<PartitionReplicas> partitions,
      Map<Integer, String> racks,
      Predicate<PartitionReplicas> mayLoseReplicas) {
    List<PartitionReplicas> others = new ArrayList<>();
    List<PartitionReplicas> moves = new ArrayList<>();
    for (PartitionReplicas partition : partitions) {
      if (partition.brokers().size() > racks.size() && mayLoseReplicas.test(partition)) {
        Set<Integer> ordered = new LinkedHashSet<>(partition.brokers());
        ordered.retainAll(racks.keySet());
        ordered.addAll(racks.keySet());
        moves.add(partition.on(List.copyOf(ordered)));
      } else {
        others.add(partition);
      }
    }
    moves.addAll(within(others, racks));
    return moves;
  }

  private List<PartitionReplicas> changedFrom(List<PartitionReplicas> before) {
    Set<PartitionReplicas> changed = new LinkedHashSet<>(partitions);
    before.forEach(changed::remove);
    return List.copyOf(changed);
  }

  private PartitionReplicas moveToRemainingBrokers(PartitionReplicas partition) {
    if (racks.keySet().containsAll(partition.brokers())) {
      return partition;
    }
    count(partition, -1);
    List<Integer> brokers = new ArrayList<>(partition.brokers());
    brokers.retainAll(racks.keySet());
    addTo(brokers, partition.brokers().size(), partition);
    if (!brokers.get(0).equals(partition.brokers().get(0))) {
      Integer leader = brokers.stream().min(fewest(broker -> 0, led)).orElseThrow();
      brokers.remove(/* element */ leader);
      brokers.add(0, leader);
    }
    PartitionReplicas settled = partition.on(brokers);
    count(settled, 1);
    return settled;
  }

  private void addTo(List<Integer> brokers, int copies, PartitionReplicas partition) {
    while (brokers.size() < copies) {
      brokers.add(
          racks.keySet().stream()
              .filter(broker -> !brokers.contains(broker))
              .min(fewest(broker -> sharing(broker, brokers), held))
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      partition
                          + " can't have more replicas than there are brokers (expected: at most "
                          + racks.size()
                          + " replicas)")));
    }
  }

  /**
   * Changes the number of replicas of topics. The leaders of the partitions stay.
   *
   * @param partitions all partitions with their current replicas
   * @param racks the racks of the brokers, as for {@link #within}
   * @param copies the number of replicas of each partition, by topic; other topics stay unchanged
   * @return the partitions that change, with their new replicas
   * @throws IllegalArgumentException if there are fewer brokers than replicas
   */
  public static List<PartitionReplicas> copied(
      List<PartitionReplicas> partitions, Map<Integer, String> racks, Map<String, Integer> copies) {
    ReplicaSpread spread = new ReplicaSpread(partitions, racks);
    spread.partitions.replaceAll(partition ->
        spread.copied(
            partition, copies.getOrDefault(partition.topic(), partition.brokers().size())));
    return spread.changedFrom(partitions);
  }

  private PartitionReplicas copied(PartitionReplicas partition, int copies) {
    if (partition.brokers().size() == copies) {
      return partition;
    }
    count(partition, -1);
    List<Integer> brokers = new ArrayList<>(partition.brokers());
    while (brokers.size() > copies) {
      brokers.remove(
          /* element */ brokers.stream()
              .skip(1)
              .max(fewest(broker -> crowding(broker, brokers), held))
              .orElseThrow());
    }
    addTo(brokers, copies, partition);
    PartitionReplicas copied = partition.on(brokers);
    count(copied, 1);
    return copied;
  }

  /**
   * Orders brokers by a first criterion, then by their counts, then by id. The id makes the result
   * deterministic.
   */
  private static Comparator<Integer> fewest(
      ToIntFunction<Integer> first, Map<Integer, Integer> counts) {
    return Comparator.comparingInt(first)
        .thenComparing(broker -> counts.getOrDefault(broker, 0))
        .thenComparing(Comparator.naturalOrder());
  }

  /** Returns the same as {@link #sharing}, but the maximum for a broker that is removed. */
  private int crowding(int broker, Collection<Integer> others) {
    return racks.containsKey(broker) ? sharing(broker, others) : Integer.MAX_VALUE;
  }

  /** Returns how many of these brokers are in the rack of a broker; 0 if it has no rack. */
  private int sharing(int broker, Collection<Integer> others) {
    String rack = racks.getOrDefault(broker, "");
    return rack.isEmpty()
        ? 0
        : (int) others.stream().filter(other -> rack.equals(racks.get(other))).count();
  }

  /**
   * Balances the replicas and the leaders of partitions between all brokers, as far as racks
   * permit.
   *
   * @param partitions all partitions with their current replicas; replicas on other brokers than
   *     these are moved, too
   * @param racks the racks of the brokers, as for {@link #within}
   * @return the partitions that change, with their new replicas
   * @throws IllegalArgumentException if a partition has more replicas than there are brokers
   */
  public static List<PartitionReplicas> even(
      List<PartitionReplicas> partitions, Map<Integer, String> racks) {
    ReplicaSpread spread = new ReplicaSpread(partitions, racks);
    spread.partitions.replaceAll(spread::moveToRemainingBrokers);
    spread.partitions.replaceAll(spread::overRacks);
    while (spread.moveOne()) {}
    while (spread.moveOneLeader()) {}
    return spread.changedFrom(partitions);
  }

  /**
   * Moves one replica from a broker with many replicas to one with at least two fewer, if a replica
   * can be moved without a worse distribution over racks.
   */
  private boolean moveOne() {
    List<Integer> byLoad = racks.keySet().stream().sorted(fewest(broker -> 0, held)).toList();
    for (int most = byLoad.size() - 1; most > 0; most--) {
      int from = byLoad.get(most);
      for (Integer to : byLoad) {
        if (held.getOrDefault(from, 0) - held.getOrDefault(to, 0) < 2) {
          break;
        }
        Optional<PartitionReplicas> movable = movable(from, to);
        if (movable.isPresent()) {
          List<Integer> brokers = new ArrayList<>(movable.get().brokers());
          brokers.set(brokers.indexOf(from), to);
          replace(movable.get(), brokers);
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns the smallest partition that can be moved between two brokers, since it causes the least
   * traffic.
   */
  private Optional<PartitionReplicas> movable(Integer from, Integer to) {
    return partitions.stream()
        .filter(
            partition -> partition.brokers().contains(from) && !partition.brokers().contains(to))
        .filter(partition -> {
          List<Integer> others = new ArrayList<>(partition.brokers());
          others.remove(/* element */ from);
          return sharing(to, others) <= sharing(from, others);
        })
        .min(Comparator.comparingLong(PartitionReplicas::bytes));
  }

  /**
   * Moves the leadership of one partition to another broker that has a replica. This transfers no
   * data.
   */
  private boolean moveOneLeader() {
    for (PartitionReplicas partition : partitions) {
      List<Integer> brokers = new ArrayList<>(partition.brokers());
      Integer fewest = brokers.stream().min(fewest(broker -> 0, led)).orElseThrow();
      if (led.getOrDefault(brokers.get(0), 0) - led.getOrDefault(fewest, 0) > 1) {
        brokers.remove(/* element */ fewest);
        brokers.add(0, fewest);
        replace(partition, brokers);
        return true;
      }
    }
    return false;
  }

  private void replace(PartitionReplicas partition, List<Integer> brokers) {
    PartitionReplicas changed = partition.on(brokers);
    count(partition, -1);
    count(changed, 1);
    partitions.set(partitions.indexOf(partition), changed);
  }

  /** Replaces replicas that share a rack, as long as another rack has fewer. The leader stays. */
  private PartitionReplicas overRacks(PartitionReplicas partition) {
    List<Integer> brokers = new ArrayList<>(partition.brokers());
    count(partition, -1);
    for (int index = brokers.size() - 1; index > 0; index--) {
      List<Integer> others = new ArrayList<>(brokers);
      int shared = sharing(others.remove(/* index */ index), others);
      Optional<Integer> better =
          shared == 0
              ? Optional.empty()
              : racks.keySet().stream()
                  .filter(broker ->
                      !brokers.contains(broker)
                          && !racks.getOrDefault(broker, "").isEmpty()
                          && sharing(broker, others) < shared)
                  .min(fewest(broker -> sharing(broker, others), held));
      if (better.isPresent()) {
        brokers.set(index, better.get());
      }
    }
    PartitionReplicas spread = partition.on(brokers);
    count(spread, 1);
    return spread;
  }
}
