package dev.slipway.core.internal.admin;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.internal.replica.ReplicaAdmin;
import dev.slipway.core.loading.ProviderSearch;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.problem.MissingProviderException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Administrative requests to running brokers, for the deployment and the rolling restart of a
 * cluster. Not safe for use by several threads.
 */
public interface ClusterAdmin extends AutoCloseable {
  /**
   * Checks whether the cluster is complete. Returns quickly in any case.
   *
   * @return the reason if it isn't: fewer brokers are registered, there is no controller, or no
   *     broker responds; empty if the cluster is complete
   */
  Optional<String> whyNotComplete(int brokers);

  /**
   * Creates missing topics, and adds missing partitions, replicas and settings to existing ones.
   * Nothing is removed except replicas, and these only if a topic specifies fewer.
   *
   * @throws IllegalStateException if Kafka refuses a change, a topic has more partitions than
   *     specified, or replicas are still being moved; the message lists all such topics
   */
  void ensureTopics(List<TopicPlan> topics, Duration timeout);

  /**
   * Returns the differences between existing topics and these, by topic name. They are what {@link
   * #ensureTopics} would change or refuse. Nothing is changed.
   *
   * @throws IllegalStateException if the brokers don't respond; the message has the reason
   */
  default Map<String, String> topicDifferences(List<TopicPlan> topics) {
    throw unsupported("read topics");
  }

  /**
   * Reads those topics that exist, by name.
   *
   * @param settings the names of the settings to read, by topic
   * @throws IllegalStateException if the brokers don't respond; the message has the reason
   */
  default Map<String, TopicState> topics(Map<String, Set<String>> settings) {
    throw unsupported("read topics");
  }

  /**
   * Creates the topic that probes write to, so that the first verification doesn't wait for it.
   * Failures are ignored, since a verification creates the topic, too.
   *
   * @param brokers the number of brokers
   */
  void prepareProbes(int brokers, Duration timeout);

  /** Creates the topic that probes write to, for the brokers with these ids in ascending order. */
  default void prepareProbes(List<Integer> brokers, Duration timeout) {
    prepareProbes(brokers.size(), timeout);
  }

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
  default Optional<String> whyNotInformed(int broker) {
    return Optional.empty();
  }

  /**
   * Returns what a broker has yet to copy; empty if that is unknown, or the broker isn't
   * registered.
   */
  default Optional<Backlog> backlog(int broker) {
    return Optional.empty();
  }

  /**
   * Returns the number of partitions of those topics that exist.
   *
   * @throws IllegalStateException if the brokers don't respond
   */
  default Map<String, Integer> partitionCounts(Collection<String> topics) {
    throw unsupported("read topics");
  }

  /**
   * Returns the id of the active controller; empty if there is none at the moment.
   *
   * @throws IllegalStateException if the brokers don't respond; the message has the reason
   */
  Optional<Integer> controller();

  /**
   * Returns the effective settings of each of these brokers, by broker id. Settings without a value
   * are missing.
   *
   * @throws IllegalStateException if a broker doesn't respond; the message has the reason
   */
  Map<Integer, Map<String, SettingInForce>> settings(
      Collection<String> keys, Collection<Integer> brokers);

  /**
   * Changes settings of one running broker, either all or none. An empty value restores the one
   * from the broker's file. Returns when the broker has applied the settings.
   *
   * @throws IllegalStateException if the broker refuses or doesn't respond; the message has the
   *     reason
   */
  void change(int broker, Map<String, Optional<String>> settings, Duration timeout);

  /**
   * Changes settings for all brokers, including future ones. A setting that was changed for one
   * broker alone takes precedence there.
   *
   * @throws IllegalStateException if the brokers refuse or don't respond; the message has the
   *     reason
   */
  void changeAll(Map<String, Optional<String>> settings, Duration timeout);

  /**
   * Removes the settings that were changed for each of these brokers alone. Kafka stores them by
   * broker id, so they would also apply to the next broker with the same id.
   *
   * @return the settings that a broker refuses to remove, with the reason, such as a value that
   *     would change too much at once
   * @throws IllegalStateException if a broker doesn't respond; the message has the reason
   */
  List<String> forgetOwnSettings(Collection<Integer> brokers, Duration timeout);

  /**
   * Removes settings of topics, so that the settings of the brokers apply again. Topics that don't
   * exist are skipped.
   *
   * @param settings the names of the settings, by topic
   * @throws IllegalStateException if the brokers refuse or don't respond; the message has the
   *     reason
   */
  void forgetTopicSettings(Map<String, Set<String>> settings, Duration timeout);

  /**
   * Makes every KRaft node drop settings that topics don't have according to the controllers. Kafka
   * records no deletion of such a setting, so each gets its default value first.
   *
   * @param settings the names of the settings, by topic
   * @throws IllegalStateException if the brokers refuse or don't respond; the message has the
   *     reason
   */
  default void resetTopicSettings(Map<String, Set<String>> settings, Duration timeout) {
    throw unsupported("reset settings");
  }

  /**
   * Raises the feature levels of a KRaft cluster to those of its nodes' version, as {@code
   * kafka-features.sh upgrade} does. A downgrade is impossible afterwards. Not for a cluster with
   * ZooKeeper, whose brokers get the version by their settings.
   *
   * @param before called once the controllers agree, before any feature is raised
   * @throws IllegalStateException if the controllers don't respond; the message has the reason
   */
  FeatureChange finishUpgrade(Duration timeout, Runnable before);

  /**
   * Raises the feature levels like {@link #finishUpgrade(Duration, Runnable)}, but at most to those
   * of a version.
   */
  default FeatureChange finishUpgrade(BrokerProtocol latest, Duration timeout, Runnable before) {
    return finishUpgrade(timeout, before);
  }

  /**
   * Returns the versions that a KRaft cluster reports; empty if it reports none.
   *
   * @throws IllegalStateException if the brokers don't respond; the message has the reason
   */
  default Optional<Versions> versions() {
    return Optional.empty();
  }

  /**
   * Returns the topics that refuse records with {@code acks=all} while one of these brokers is
   * down, each with the reason.
   *
   * @throws IllegalStateException if the brokers don't respond; the message has the reason
   */
  default Map<String, String> topicsInterruptedBy(Collection<Integer> brokers) {
    throw unsupported("read topics");
  }

  /**
   * Changes settings of those topics that exist, for each topic either all or none. An empty value
   * deletes a setting.
   *
   * @throws IllegalStateException if the brokers refuse or don't respond; the message has the
   *     reason
   */
  default void configureTopics(Map<String, Map<String, Optional<String>>> settings) {
    throw unsupported("configure topics");
  }

  /**
   * Lets Kafka validate new topics, and new numbers of partitions and settings by topic. Returns
   * its refusals. Nothing is changed.
   *
   * @throws IllegalStateException if the brokers don't respond; the message has the reason
   */
  default List<TopicRefusal> validateTopics(
      List<TopicPlan> created,
      Map<String, Integer> partitions,
      Map<String, Map<String, Optional<String>>> settings) {
    return List.of();
  }

  /**
   * Deletes those of the topics that exist, and returns when a broker no longer has them.
   *
   * @throws IllegalStateException if the brokers refuse or don't respond; the message has the
   *     reason
   */
  default void deleteTopics(Collection<String> topics) {
    throw unsupported("delete topics");
  }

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

  /**
   * Makes these controllers the only members of the KRaft quorum. Others are removed first. Then
   * missing members are added one after the other, each once it has copied the metadata. A member
   * that has lost its data is added again in the same way. Not for a quorum whose members are
   * listed in the configuration file of each node.
   *
   * @return descriptions of the changes; empty if the quorum has these members already
   * @throws IllegalStateException if the controllers refuse or don't respond; the message has the
   *     reason
   */
  List<String> ensureMembers(List<VoterPlan> members, Duration timeout);

  /** Returns the requests for replicas of partitions. They are closed together with this object. */
  ReplicaAdmin replicas();

  /**
   * Returns the differences between the ACLs, passwords and quotas of the cluster and those of the
   * users, by principal. Nothing is changed.
   *
   * @throws IllegalStateException if the brokers don't respond; the message has the reason
   */
  default Map<String, String> userDifferences(UserUpdate users) {
    throw withoutSecurity();
  }

  /**
   * Returns what {@link #ensureUsers} would change. Any broker can respond.
   *
   * @param logsIn whether existing passwords are checked, which needs the planned listeners
   * @throws IllegalStateException if the brokers don't respond; the message has the reason
   */
  default List<Delta> userChanges(UserUpdate users, boolean logsIn) {
    throw withoutSecurity();
  }

  /**
   * Sets the ACLs, passwords and quotas of the users, and returns when each broker applies them.
   *
   * @throws IllegalStateException if the brokers refuse or don't respond; the message has the
   *     reason
   */
  default void ensureUsers(UserUpdate users, Duration timeout) {
    throw withoutSecurity();
  }

  /**
   * Sets the ACLs, passwords and quotas of the users through any broker that responds. The others
   * apply the change when they return.
   *
   * @throws IllegalStateException if the brokers refuse or don't respond; the message has the
   *     reason
   */
  default void ensurePermissions(UserUpdate users) {
    throw withoutSecurity();
  }

  /**
   * Changes the SCRAM credentials of users. An empty password deletes the credential, if it exists.
   * Brokers apply the changes a little later.
   *
   * @throws IllegalStateException if the brokers refuse or don't respond; the message has the
   *     reason
   */
  default void changePasswords(SaslMechanism mechanism, Map<String, Optional<String>> passwords) {
    throw withoutSecurity();
  }

  private IllegalStateException withoutSecurity() {
    return unsupported("manage secured clusters");
  }

  private IllegalStateException unsupported(String action) {
    return new IllegalStateException(
        getClass().getName()
            + " can't "
            + action
            + "\n  fix: use the ClusterAdmin of dev.slipway:slipway-verify");
  }

  /**
   * Makes a dynamic KRaft quorum store the addresses of these listeners for each member. A follower
   * for which one is missing leaves the quorum and joins it again, so all members have to be in
   * sync.
   *
   * @param listeners the ports, by the name of the listener
   * @throws IllegalStateException if the controllers refuse or don't respond; the message has the
   *     reason
   */
  default void ensureMemberListeners(
      List<VoterPlan> members, Map<String, Integer> listeners, Duration timeout) {
    throw withoutSecurity();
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

  @Override
  void close();

  /** Creates {@link ClusterAdmin} instances; found by {@link ServiceLoader}. */
  interface Factory {
    /** Connects through this listener. */
    ClusterAdmin open(Door door);

    /**
     * Connects through a listener with forwarded ports.
     *
     * @param forwardingError returns the last error of the forwarding, for the messages of timeouts
     */
    default ClusterAdmin open(Door door, Supplier<Optional<String>> forwardingError) {
      return open(door);
    }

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
}
