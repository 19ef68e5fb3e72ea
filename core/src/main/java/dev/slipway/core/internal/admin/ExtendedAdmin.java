package dev.slipway.core.internal.admin;

import dev.slipway.core.internal.change.TopicRequests;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.time.Timeout;
import dev.slipway.core.internal.version.StoredSettings;
import dev.slipway.core.plan.VoterPlan;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The further methods of the {@link ClusterAdmin} in {@code slipway-verify}. */
public interface ExtendedAdmin {

  /** Returns the same client, which waits for no response for longer than a limit. */
  ClusterAdmin limitedTo(Timeout limit);

  /** Begins to connect to the nodes that changes of topics need, and doesn't wait. */
  void connect();

  /**
   * Makes all changes of topics that are possible, and then throws the problems of the others. A
   * new topic that a client has created first gets its planned values.
   *
   * @throws IllegalStateException if Kafka refuses a change, or replicas still move at the limit
   */
  void changeTopics(TopicRequests requests, Duration limit);

  /**
   * Sets the planned passwords of some users, whether Kafka has them or not. Brokers apply them a
   * little later.
   *
   * @throws IllegalStateException if the brokers refuse or don't respond
   */
  void setPasswords(UserUpdate users, Set<String> names);

  /**
   * Compares the voters of a dynamic KRaft quorum with the planned ones. Nothing is changed.
   *
   * @throws IllegalStateException if the controllers don't respond
   */
  VoterChanges voterChanges(List<VoterPlan> planned);

  /** The ids of the controllers that leave and join. One that has lost its data does both. */
  record VoterChanges(List<Integer> leaving, List<Integer> joining) {}

  /**
   * Returns when no partition of these topics is being reassigned.
   *
   * @param limit the longest time without progress
   * @throws IllegalStateException if the limit passes, or the brokers don't respond
   */
  void awaitMoves(Set<String> topics, Duration limit);

  /**
   * Describes the transactions that are open in some partitions, each with its first offset.
   *
   * @throws IllegalStateException if the leaders don't respond
   */
  List<String> openTransactions(Collection<PartitionReplicas> partitions);

  /**
   * Reads the own settings of all topics, including internal ones, and the dynamic settings of the
   * running brokers.
   *
   * @throws IllegalStateException if any of them can't be read
   */
  StoredSettings storedSettings();

  /**
   * Reads the replicas of all partitions, including those that a reassignment adds or removes.
   *
   * @param withSizes whether the sizes are read from all registered brokers; otherwise they are 0
   * @throws IllegalStateException if any of this can't be read
   */
  List<PartitionSync> partitionsInSync(boolean withSizes);

  /**
   * Reads the sizes of all replicas, and the running reassignments.
   *
   * @throws IllegalStateException if the controller doesn't respond
   */
  ReplicaSizes replicaSizes();

  /**
   * Cancels running reassignments. One goes on if a former replica is down, or if the partition
   * needs a new replica that is in sync.
   *
   * @param which selects the partitions, each with its new replicas
   * @return the topics of the selected reassignments that go on
   * @throws IllegalStateException if the brokers refuse or don't respond
   */
  Set<String> cancelMoves(Predicate<PartitionReplicas> which);
}
