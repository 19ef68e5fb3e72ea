package dev.slipway.core.internal.replica;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;

/**
 * Requests to running brokers that move, add and remove replicas of partitions. Not safe for use by
 * several threads.
 */
public interface ReplicaAdmin {
  /**
   * Returns all partitions, including those of internal topics. A partition whose replicas are
   * being moved is returned with its future replicas.
   *
   * @throws IllegalStateException if the brokers don't respond; the message has the reason
   */
  List<PartitionReplicas> partitions();

  /** Returns the {@link #partitions()} without their sizes, for which each broker is asked. */
  default List<PartitionReplicas> assignments() {
    return partitions();
  }

  /**
   * Returns the rack of every running broker, by broker id; an empty text if a broker has none.
   *
   * @throws IllegalStateException if the brokers don't respond; the message has the reason
   */
  Map<Integer, String> racks();

  /**
   * Returns the names of the partitions that have a replica on one of these brokers, and no replica
   * in sync on any other one.
   *
   * @throws IllegalStateException if the brokers don't respond; the message has the reason
   */
  default List<String> inSyncOnlyOn(Set<Integer> brokers) {
    // Without the replicas in sync, no other replica can be relied on.
    return partitions().stream()
        .filter(partition -> partition.brokers().stream().anyMatch(brokers::contains))
        .map(partition -> partition.topic() + "-" + partition.partition())
        .toList();
  }

  /**
   * Returns the partitions that a broker leads as their preferred replica.
   *
   * @throws IllegalStateException if the brokers don't respond; the message has the reason
   */
  default List<PartitionReplicas> ledBy(int broker) {
    return List.of();
  }

  /**
   * Elects the preferred leaders. Partitions whose preferred replica can't lead yet keep their
   * leader until Kafka balances leaders: with ZooKeeper, only where a broker is not the leader of
   * more than 10 % of the partitions that prefer it.
   *
   * @throws IllegalStateException if the brokers don't respond; the message has the reason
   */
  default void lead(List<PartitionReplicas> partitions) {}

  /**
   * Returns the topics that have a {@code min.insync.replicas} of their own. All others use the
   * value of the brokers.
   *
   * @throws IllegalStateException if the brokers don't respond; the message has the reason
   */
  default Set<String> withOwnMinimum() {
    return Set.of();
  }

  /**
   * Moves replicas to the specified brokers, some partitions at a time, and makes the first broker
   * of each partition its leader. Returns when all replicas are in place, including those that were
   * being moved before. A topic that is deleted meanwhile is skipped.
   *
   * @param limit the longest time in which no partition arrives and the remaining bytes don't fall
   * @param left receives the number of partitions that are still being moved, after each progress
   * @throws IllegalStateException if the brokers refuse, or the time limit has passed; moves that
   *     have begun continue
   */
  void place(List<PartitionReplicas> partitions, Duration limit, IntConsumer left);

  /**
   * Sets a replication throttle: every broker sends and receives at most this rate for replicas
   * that have yet to catch up. It replaces an earlier throttle.
   *
   * @param topics the topics whose replicas are throttled; those of others aren't affected
   * @throws IllegalStateException if the brokers refuse; the message has the reason
   * @see <a
   *     href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-73+Replication+Quotas">KIP-73</a>
   */
  void throttle(Collection<String> topics, long bytesPerSecond);

  /**
   * Removes the throttle of {@link #throttle} for all topics that still exist.
   *
   * @throws IllegalStateException if the brokers refuse; the message has the reason
   */
  void unthrottle(Collection<String> topics);

  /**
   * Unregisters a broker that was removed from a KRaft cluster. In a cluster with ZooKeeper this
   * happens automatically.
   *
   * @throws IllegalStateException if the controllers refuse; the message has the reason
   */
  void forget(int broker);

  /**
   * Gives each partition in which a broker is out of sync another leader among the replicas in
   * sync. The order of the replicas stays. By default nothing is changed.
   *
   * @return the number of these partitions
   */
  default int changeLeadersOf(int follower) {
    return 0;
  }

  /**
   * Returns the partitions without a leader.
   *
   * @throws IllegalStateException if the brokers don't respond; the message has the reason
   */
  default List<PartitionReplicas> leaderless() {
    return List.of();
  }

  /**
   * Makes a replica that is out of sync the leader of each partition. The other replicas discard
   * the records that it lacks.
   *
   * @throws IllegalStateException if the brokers refuse or don't respond; the message has the
   *     reason
   */
  default void electUnclean(Map<PartitionReplicas, Integer> leaders) {
    throw new IllegalStateException(
        getClass().getName()
            + " can't elect leaders\n  fix: use the ReplicaAdmin of dev.slipway:slipway-verify");
  }
}
