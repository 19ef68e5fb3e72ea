package dev.slipway.kubernetes.internal.step.replica;

import dev.slipway.core.internal.admin.PartitionSync;
import dev.slipway.core.internal.replica.PartitionReplicas;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides from the partitions of a cluster whether a broker may give up its volume. */
public record MoveSafety(List<PartitionSync> partitions) {

  /** The part of a new volume that the present data may fill. */
  public static final int MAX_PERCENT = 80;

  /** Checks whether data fits into a volume with a margin. */
  public static boolean fits(long bytes, long volume) {
    return bytes <= volume / 100 * MAX_PERCENT;
  }

  /**
   * Returns the topics that can't keep their minimum in sync without a broker, even if a single
   * replica gets a second one.
   */
  public Set<String> belowMinimum(int broker) {
    return names(
        of(broker).filter(one -> one.minimum() >= Math.max(2, one.partition().brokers().size())));
  }

  /** Returns the topics that have a partition only on a broker. */
  public Set<String> onlyOn(int broker) {
    return names(singleOn(broker));
  }

  /** Returns the topics that a broker has to copy. */
  public Set<String> topics(int broker) {
    return names(of(broker));
  }

  private static Set<String> names(Stream<PartitionSync> some) {
    return some.map(one -> one.partition().topic()).collect(Collectors.toCollection(TreeSet::new));
  }

  private Stream<PartitionSync> singleOn(int broker) {
    return of(broker).filter(one -> one.partition().brokers().size() == 1);
  }

  /**
   * Returns the most bytes that a broker holds during the move: its own replicas, and the second
   * replicas that it may get while one other broker moves.
   */
  public long bytes(int broker) {
    Map<Integer, Long> single = new HashMap<>();
    long own = 0;
    for (PartitionSync one : partitions) {
      PartitionReplicas partition = one.partition();
      if (partition.brokers().contains(broker)) {
        own += partition.bytes();
      } else if (partition.brokers().size() == 1) {
        single.merge(partition.brokers().get(0), partition.bytes(), Long::sum);
      }
    }
    return own + single.values().stream().max(Long::compare).orElse(0L);
  }

  /** Returns the bytes that a broker copies to its new volume. */
  public long held(int broker) {
    return of(broker).mapToLong(one -> one.partition().bytes()).sum();
  }

  /**
   * Returns the reason why a broker must keep its volume at the moment. All other replicas have to
   * be in sync, so that each partition survives as many further failures as it can.
   */
  public Optional<String> whyNotNow(int broker) {
    return of(broker).flatMap(one -> whyNotNow(broker, one).stream()).findFirst();
  }

  private static Optional<String> whyNotNow(int broker, PartitionSync one) {
    String name = one.partition().name();
    List<Integer> others = one.partition().brokers().stream().filter(id -> id != broker).toList();
    Optional<Integer> behind = others.stream().filter(id -> !one.inSync().contains(id)).findFirst();
    if (behind.isPresent()) {
      return Optional.of(
          "the replica of " + name + " on broker " + behind.get() + " is not in sync");
    }
    int needed = Math.max(1, Math.min(one.minimum(), others.size() + 1));
    return others.size() >= needed
        ? Optional.empty()
        : Optional.of(
            name + " would have " + others.size() + " of " + needed + " required replicas in sync");
  }

  /** Returns the partitions of a broker. The records of probes aren't needed. */
  private Stream<PartitionSync> of(int broker) {
    return partitions.stream()
        .filter(one -> one.partition().brokers().contains(broker) && !one.partition().isOfProbes());
  }
}
