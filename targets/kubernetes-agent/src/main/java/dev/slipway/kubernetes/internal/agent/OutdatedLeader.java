package dev.slipway.kubernetes.internal.agent;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Compares the logs of a broker that Kafka would elect with those of the other replicas. A replica
 * in sync has all records below the high watermark of each other one. Records above it don't count,
 * since a former leader can have records that were never replicated.
 */
final class OutdatedLeader {

  private final Set<String> lacking = new HashSet<>();
  private final Map<String, Set<Integer>> unread = new HashMap<>();
  private final Map<String, LogPosition> ends;

  /** Creates the comparison of the logs that have these ends on this volume. */
  OutdatedLeader(Map<String, LogPosition> ends) {
    this.ends = ends;
  }

  /**
   * Checks whether a partition has to be compared. Kafka prefers each other replica in sync while
   * the former process of this broker is still the leader.
   *
   * @param couldLead the result of {@link EmptyLeader#isPossible}
   */
  static boolean isPossible(int broker, int leader, Collection<Integer> inSync, boolean couldLead) {
    return couldLead && (leader != broker || inSync.size() < 2);
  }

  /**
   * Compares the replicas of another broker.
   *
   * @param watermarks the high watermarks that it has returned
   */
  void compare(int other, Collection<String> partitions, Map<String, LogPosition> watermarks) {
    for (String partition : partitions) {
      LogPosition watermark = watermarks.get(partition);
      if (watermark == null) {
        unread.computeIfAbsent(partition, first -> new HashSet<>()).add(other);
      } else if (Objects.requireNonNull(ends.get(partition)).lacks(watermark)) {
        lacking.add(partition);
      }
    }
  }

  /** Checks whether another replica has committed records that this one lacks. */
  boolean lacks(String partition) {
    return lacking.contains(partition);
  }

  /** Returns the other brokers whose replica of a partition couldn't be read. */
  Set<Integer> unread(String partition) {
    return unread.getOrDefault(partition, Set.of());
  }
}
