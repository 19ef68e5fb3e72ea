package dev.slipway.core.internal.admin;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.TopicRequests;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.internal.loading.ProviderSearch;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.internal.version.StoredSettings;
import dev.slipway.core.internal.write.KafkaAdmission;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.MissingProviderException;
import dev.slipway.core.problem.RequestRefusedException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The administrative requests to a running cluster. Several threads may read at the same time, but
 * only one may make changes.
 *
 * <p>A method throws a {@link KafkaRequestException}, unless it returns a reason or ignores
 * failures:
 *
 * <ul>
 *   <li>a {@link RequestRefusedException} if Kafka refuses a request;
 *   <li>a {@link BrokersUnavailableException} if a response is missing;
 *   <li>an {@link IncompleteOperationException} for any other reason.
 * </ul>
 */
public interface ClusterAdmin extends AutoCloseable {

  // The client

  /** Returns the same client, which submits each changing request before it sends it. */
  ClusterAdmin subjectTo(KafkaAdmission admission);

  /** Returns the same client, which waits for no response for longer than a limit. */
  ClusterAdmin limitedTo(WaitLimit limit);

  /** Begins to connect to the nodes that changes of topics need, and doesn't wait. */
  void connect();

  @Override
  void close();

  // Brokers and their settings

  /**
   * Checks whether the cluster is complete. Returns quickly in any case.
   *
   * @return the reason if it isn't: fewer brokers are registered, there is no controller, or no
   *     broker responds; empty if the cluster is complete
   */
  Optional<String> whyNotComplete(int brokers);

  /** Returns the id of the active controller; empty if there is none at the moment. */
  Optional<Integer> controller();

  /** Returns the rack of every running broker, by broker id; an empty text if a broker has none. */
  Map<Integer, String> racks();

  /**
   * Checks whether a broker can be restarted.
   *
   * @return the reason if it can't: a partition would have fewer in-sync replicas than its minimum;
   *     empty if it can
   */
  Optional<String> whyNotRestart(int broker);

  /**
   * Checks whether all other registered brokers have the current metadata of a KRaft quorum.
   *
   * @return the reason if one may not learn that it leads the partitions of this broker
   */
  Optional<String> whyNotInformed(int broker);

  /**
   * Returns what a broker has yet to copy; empty if that is unknown, or the broker isn't
   * registered.
   */
  Optional<Backlog> backlog(int broker);

  /**
   * Unregisters a broker that was removed from a KRaft cluster. In a cluster with ZooKeeper this
   * happens automatically.
   */
  void unregister(int broker);

  /**
   * Returns the effective settings of each of these brokers, by broker id. Settings without a value
   * are missing.
   */
  Map<Integer, Map<String, SettingInForce>> settings(
      Collection<String> keys, Collection<Integer> brokers);

  /**
   * Reads the own settings of all topics, including internal ones, and the dynamic settings of the
   * running brokers.
   */
  StoredSettings storedSettings();

  /**
   * Changes settings of one running broker, either all or none. An empty value restores the one
   * from the broker's file. Returns when the broker has applied the settings.
   */
  void change(int broker, Map<String, Optional<String>> settings, Duration timeout);

  /**
   * Changes settings for all brokers, including future ones. A setting that was changed for one
   * broker alone takes precedence there.
   */
  void changeAll(Map<String, Optional<String>> settings, Duration timeout);

  /**
   * Removes the settings that were changed for each of these brokers alone. Kafka stores them by
   * broker id, so they would also apply to the next broker with the same id.
   *
   * @return the settings that a broker refuses to remove, with the reason, such as a value that
   *     would change too much at once
   */
  List<String> forgetOwnSettings(Collection<Integer> brokers, Duration timeout);

  // Topics

  /**
   * Reads those topics that exist, by name.
   *
   * @param settings the names of the settings to read, by topic
   */
  Map<String, TopicState> topics(Map<String, Set<String>> settings);

  /**
   * Returns the topics that refuse records with {@code acks=all} while one of these brokers is
   * down, each with the reason.
   */
  Map<String, String> topicsInterruptedBy(Collection<Integer> brokers);

  /**
   * Returns the topics that have a {@code min.insync.replicas} of their own. All others use the
   * value of the brokers.
   */
  Set<String> withOwnMinimum();

  /**
   * Lets Kafka validate new topics, and new numbers of partitions and settings by topic. Returns
   * its refusals. Nothing is changed.
   */
  List<TopicRefusal> validateTopics(
      List<TopicPlan> created,
      Map<String, Integer> partitions,
      Map<String, Map<String, Optional<String>>> settings);

  /**
   * Makes all changes of topics that are possible, and then throws the problems of the others. A
   * new topic that a client has created first gets its planned values.
   *
   * @throws KafkaRequestException if Kafka refuses a change, or replicas still move at the limit
   */
  void changeTopics(TopicRequests requests, Duration limit);

  /**
   * Creates missing topics, and adds missing partitions, replicas and settings to existing ones.
   * Nothing is removed except replicas, and these only if a topic specifies fewer.
   *
   * @throws KafkaRequestException if Kafka refuses a change, a topic has more partitions than
   *     specified, or replicas are still being moved; the message lists all such topics
   */
  void ensureTopics(List<TopicPlan> topics, Duration timeout);

  /**
   * Changes settings of those topics that exist, for each topic either all or none. An empty value
   * deletes a setting.
   */
  void configureTopics(Map<String, Map<String, Optional<String>>> settings);

  /**
   * Removes settings of topics, so that the settings of the brokers apply again. Topics that don't
   * exist are skipped.
   *
   * @param settings the names of the settings, by topic
   */
  void forgetTopicSettings(Map<String, Set<String>> settings, Duration timeout);

  /**
   * Makes every KRaft node drop settings that topics don't have according to the controllers. Kafka
   * records no deletion of such a setting, so each gets its default value first.
   *
   * @param settings the names of the settings, by topic
   */
  void resetTopicSettings(Map<String, Set<String>> settings, Duration timeout);

  /** Deletes those of the topics that exist, and returns when a broker no longer has them. */
  void deleteTopics(Collection<String> topics);

  /**
   * Creates the topic that probes write to, so that the first verification doesn't wait for it.
   * Failures are ignored, since a verification creates the topic, too.
   *
   * @param brokers the ids of the brokers, in ascending order
   */
  void prepareProbes(List<Integer> brokers, Duration timeout);

  // Replicas

  /**
   * Returns all partitions, including those of internal topics. A partition whose replicas are
   * being moved is returned with its future replicas.
   */
  List<PartitionReplicas> partitions();

  /** Returns the {@link #partitions()} without their sizes, for which each broker is asked. */
  List<PartitionReplicas> assignments();

  /**
   * Reads the replicas of all partitions, including those that a reassignment adds or removes.
   *
   * @param withSizes whether the sizes are read from all registered brokers; otherwise they are 0
   */
  List<PartitionSync> partitionsInSync(boolean withSizes);

  /**
   * Returns the names of the partitions that have a replica on one of these brokers, and no replica
   * in sync on any other one.
   */
  List<String> inSyncOnlyOn(Set<Integer> brokers);

  /** Reads the sizes of all replicas, and the running reassignments. */
  ReplicaSizes replicaSizes();

  /**
   * Moves replicas to the specified brokers, some partitions at a time, and makes the first broker
   * of each partition its leader. Returns when all replicas are in place, including those that were
   * being moved before. A topic that is deleted meanwhile is skipped.
   *
   * @param limit the longest time in which no partition arrives and the remaining bytes don't fall
   * @param left receives the number of partitions that are still being moved, after each progress
   * @throws KafkaRequestException if the brokers refuse, or the time limit has passed; moves that
   *     have begun continue
   */
  void place(List<PartitionReplicas> partitions, Duration limit, IntConsumer left);

  /**
   * Returns when no partition of these topics is being reassigned.
   *
   * @param limit the longest time without progress
   * @throws KafkaRequestException if the limit passes, or the brokers don't respond
   */
  void awaitMoves(Set<String> topics, Duration limit);

  /**
   * Cancels running reassignments. One goes on if a former replica is down, or if the partition
   * needs a new replica that is in sync.
   *
   * @param which selects the partitions, each with its new replicas
   * @return the topics of the selected reassignments that go on
   */
  Set<String> cancelMoves(Predicate<PartitionReplicas> which);

  /**
   * Sets a replication throttle: every broker sends and receives at most this rate for replicas
   * that have yet to catch up. It replaces an earlier throttle.
   *
   * @param topics the topics whose replicas are throttled; those of others aren't affected
   * @see <a
   *     href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-73+Replication+Quotas">KIP-73</a>
   */
  void throttle(Collection<String> topics, long bytesPerSecond);

  /** Removes the throttle of {@link #throttle} for all topics that still exist. */
  void unthrottle(Collection<String> topics);

  // Leaders

  /** Returns the partitions that a broker leads as their preferred replica. */
  List<PartitionReplicas> ledBy(int broker);

  /** Returns the partitions without a leader. */
  List<PartitionReplicas> leaderless();

  /**
   * Elects the preferred leaders. Partitions whose preferred replica can't lead yet keep their
   * leader until Kafka balances leaders: with ZooKeeper, only where a broker is not the leader of
   * more than 10 % of the partitions that prefer it.
   */
  void electPreferred(List<PartitionReplicas> partitions);

  /**
   * Gives each partition in which a broker is out of sync another leader among the replicas in
   * sync. The order of the replicas stays.
   *
   * @return the number of these partitions
   */
  int changeLeadersOf(int follower);

  /**
   * Makes a replica that is out of sync the leader of each partition. The other replicas discard
   * the records that it lacks.
   */
  void electUnclean(Map<PartitionReplicas, Integer> leaders);

  /** Describes the transactions that are open in some partitions, each with its first offset. */
  List<String> openTransactions(Collection<PartitionReplicas> partitions);

  // Features and the KRaft quorum

  /** Returns the versions that a KRaft cluster reports; empty if it reports none. */
  Optional<Versions> versions();

  /**
   * Raises the feature levels of a KRaft cluster to those of its nodes' version, as {@code
   * kafka-features.sh upgrade} does. A downgrade is impossible afterwards. Not for a cluster with
   * ZooKeeper, whose brokers get the version by their settings.
   *
   * @param before called once the controllers agree, before any feature is raised
   */
  FeatureChange finishUpgrade(Duration timeout, Runnable before);

  /**
   * Raises the feature levels like {@link #finishUpgrade(Duration, Runnable)}, but at most to those
   * of a version.
   */
  FeatureChange finishUpgrade(BrokerProtocol latest, Duration timeout, Runnable before);

  /** Compares the voters of a dynamic KRaft quorum with the planned ones. Nothing is changed. */
  VoterChanges voterChanges(List<VoterPlan> planned);

  /**
   * Makes these controllers the only members of the KRaft quorum. Others are removed first. Then
   * missing members are added one after the other, each once it has copied the metadata. A member
   * that has lost its data is added again in the same way. Not for a quorum whose members are
   * listed in the configuration file of each node.
   *
   * @return descriptions of the changes; empty if the quorum has these members already
   */
  List<String> ensureMembers(List<VoterPlan> members, Duration timeout);

  /**
   * Makes a dynamic KRaft quorum store the addresses of these listeners for each member. A follower
   * for which one is missing leaves the quorum and joins it again, so all members have to be in
   * sync.
   *
   * @param listeners the ports, by the name of the listener
   */
  void ensureMemberListeners(
      List<VoterPlan> members, Map<String, Integer> listeners, Duration timeout);

  // Users

  /**
   * Returns what {@link #ensureUsers} would change. Any broker can respond.
   *
   * @param logsIn whether existing passwords are checked, which needs the planned listeners
   */
  List<Delta> userChanges(UserUpdate users, boolean logsIn);

  /**
   * Sets the ACLs, passwords and quotas of the users, and returns when each broker applies them.
   */
  void ensureUsers(UserUpdate users, Duration timeout);

  /**
   * Sets the ACLs, passwords and quotas of the users through any broker that responds. The others
   * apply the change when they return.
   */
  void ensurePermissions(UserUpdate users);

  /**
   * Sets the planned passwords of some users, whether Kafka has them or not. Brokers apply them a
   * little later.
   */
  void setPasswords(UserUpdate users, Set<String> names);

  /**
   * Changes the SCRAM credentials of users. An empty password deletes the credential, if it exists.
   * Brokers apply the changes a little later.
   */
  void changePasswords(SaslMechanism mechanism, Map<String, Optional<String>> passwords);

  /**
   * The replicas of a broker that are not in sync.
   *
   * @param replicas their number
   * @param bytes the size by which they are smaller than their leaders
   */
  record Backlog(int replicas, long bytes) {
    @Override
    public String toString() {
      return replicas
          + (replicas == 1 ? " replica" : " replicas")
          + (bytes > 0 ? " and " + ((bytes + (1 << 20) - 1) >> 20) + " MiB" : "")
          + " to catch up";
    }
  }

  /**
   * The result of an upgrade of features.
   *
   * @param raised the features that were raised, with their levels; empty if nothing changed
   * @param refused Kafka's reason for keeping the former levels, such as a registered node with an
   *     older version
   */
  record FeatureChange(List<String> raised, Optional<String> refused) {
    /** Creates a result with a copy of the list. */
    public FeatureChange {
      raised = List.copyOf(raised);
    }
  }

  /**
   * An effective setting of a broker.
   *
   * @param value the value
   * @param changed true if the setting was changed at run time for this broker alone, which takes
   *     precedence over its file
   * @param inFile the value in the file with which the broker was started
   */
  record SettingInForce(String value, boolean changed, Optional<String> inFile) {}

  /**
   * A change of a topic that Kafka refuses.
   *
   * @param topic the topic's name
   * @param reason Kafka's reason
   * @param isTemporary whether too few brokers run, partitions are moving, or the topic is being
   *     deleted
   */
  record TopicRefusal(String topic, String reason, boolean isTemporary) {}

  /**
   * The versions of a KRaft cluster.
   *
   * @param finalized the version whose metadata format the cluster uses
   * @param running the version of the broker that has responded
   */
  record Versions(BrokerProtocol finalized, BrokerProtocol running) {}

  /** The ids of the controllers that leave and join. One that has lost its data does both. */
  record VoterChanges(List<Integer> leaving, List<Integer> joining) {}

  /** Creates {@link ClusterAdmin} instances; found by {@link ServiceLoader}. */
  interface Factory {
    /** Connects through this listener. */
    default ClusterAdmin open(Door door) {
      return open(door, Optional::empty);
    }

    /**
     * Connects through a listener with forwarded ports.
     *
     * @param forwardingError returns the last error of the forwarding, for the messages of timeouts
     */
    ClusterAdmin open(Door door, Supplier<Optional<String>> forwardingError);

    /**
     * Returns the factory from the class loader of Slipway, otherwise from the context class loader
     * of this thread.
     *
     * @throws MissingProviderException if there is none
     */
    static Factory load() {
      return ProviderSearch.of(Factory.class)
          .first("administration of brokers", "dev.slipway:slipway-verify");
    }
  }
}
