package dev.slipway.admin.internal.client;

import dev.slipway.admin.internal.request.BrokerReader;
import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.ClusterAdmin.Backlog;
import dev.slipway.core.internal.admin.ClusterAdmin.FeatureChange;
import dev.slipway.core.internal.admin.ClusterAdmin.SettingInForce;
import dev.slipway.core.internal.admin.IncompleteOperationException;
import dev.slipway.core.internal.admin.PartitionSync;
import dev.slipway.core.internal.admin.ReplicaSizes;
import dev.slipway.core.internal.admin.UserUpdate;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.TopicRequests;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.internal.version.StoredSettings;
import dev.slipway.core.internal.write.KafkaAdmission;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.problem.RequestRefusedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Administers a cluster with the Kafka admin client. */
public final class KafkaAdmin implements ClusterAdmin {
  /** The time limit for a response to requests that are repeated. */
  private static final WaitLimit REQUEST_TIMEOUT = WaitLimit.exact(Duration.ofSeconds(10));

  private final KafkaRequests kafka;
  private final KafkaReplicaAdmin replicas;

  public KafkaAdmin(KafkaRequests kafka) {
    this.kafka = kafka;
    replicas = new KafkaReplicaAdmin(kafka);
  }

  @Override
  public ClusterAdmin subjectTo(KafkaAdmission admission) {
    return new KafkaAdmin(kafka.subjectTo(admission));
  }

  @Override
  public ClusterAdmin limitedTo(WaitLimit limit) {
    return new KafkaAdmin(kafka.limitedTo(limit));
  }

  @Override
  public void awaitMoves(Set<String> topics, Duration limit) {
    replicas.placeTopics(topics, List.of(), limit);
  }

  @Override
  public ReplicaSizes replicaSizes() {
    return new Reassignments(kafka).sizes(partition -> true);
  }

  @Override
  public Set<String> cancelMoves(Predicate<PartitionReplicas> which) {
    return replicas.cancel(which);
  }

  @Override
  public List<String> openTransactions(Collection<PartitionReplicas> partitions) {
    return new UncleanElection(kafka).openTransactions(partitions);
  }

  @Override
  public StoredSettings storedSettings() {
    return new StoredSettingsReader(kafka).read();
  }

  @Override
  public List<PartitionSync> partitionsInSync(boolean withSizes) {
    return new RestartCheck(kafka).partitions(withSizes);
  }

  private KafkaRequests within(Duration timeout) {
    return kafka.within(Deadline.exact(timeout));
  }

  @Override
  public Optional<String> whyNotComplete(int brokers) {
    return kafka.eachWithin(REQUEST_TIMEOUT).whyNotComplete(brokers);
  }

  @Override
  public void ensureTopics(List<TopicPlan> topics, Duration timeout) {
    new TopicSynchronizer(within(timeout), replicas).ensure(topics);
  }

  @Override
  public void connect() {
    // The client sends the first request to the controller, and the second one to any broker.
    kafka.admin().listPartitionReassignments();
    kafka.admin().describeCluster();
  }

  @Override
  public void changeTopics(TopicRequests requests, Duration limit) {
    new TopicSynchronizer(within(limit), replicas).send(requests);
  }

  @Override
  public Map<String, TopicState> topics(Map<String, Set<String>> settings) {
    return new TopicStates(kafka).read(settings);
  }

  @Override
  public void prepareProbes(List<Integer> brokers, Duration timeout) {
    // A failure is left to the first verification.
    Response.of(() -> new ProbeTopic(within(timeout), brokers).ensure());
  }

  /**
   * Returns the reason why a broker can't be restarted yet, if there is one. Each partition with a
   * replica on the broker must keep its minimum of in-sync replicas without it. If it has fewer
   * other replicas, all of those must be in sync, because the last in-sync replica can be the only
   * complete one.
   */
  @Override
  public Optional<String> whyNotRestart(int broker) {
    return Response.of(() -> new RestartCheck(kafka).whyNot(broker)).orElse(KafkaAdmin::unanswered);
  }

  @Override
  public Optional<String> whyNotInformed(int broker) {
    return Response.of(() -> new RestartCheck(kafka).whyNotInformed(broker))
        .orElse(KafkaAdmin::unanswered);
  }

  private static Optional<String> unanswered(Throwable error) {
    return Optional.of("requests to the brokers failed: " + KafkaErrors.seen(error));
  }

  @Override
  public Optional<Backlog> backlog(int broker) {
    return Response.of(() -> new BacklogReader(kafka).read(broker))
        .orElse(unknown -> Optional.empty());
  }

  @Override
  public Optional<Integer> controller() {
    return kafka.controller();
  }

  @Override
  public Map<Integer, Map<String, SettingInForce>> settings(
      Collection<String> keys, Collection<Integer> brokers) {
    return new BrokerReader(kafka).settings(keys, brokers);
  }

  @Override
  public void change(int broker, Map<String, Optional<String>> settings, Duration timeout) {
    within(timeout)
        .configure(BrokerReader.resource(broker), settings)
        .get("settings of broker " + broker + " can't be changed");
  }

  @Override
  public void changeAll(Map<String, Optional<String>> settings, Duration timeout) {
    within(timeout)
        .configure(new ConfigResource(ConfigResource.Type.BROKER, ""), settings)
        .get("settings of the brokers can't be changed");
  }

  @Override
  public List<String> forgetOwnSettings(Collection<Integer> brokers, Duration timeout) {
    List<String> refused = new ArrayList<>();
    kafka
        .await(
            kafka
                .admin()
                .describeConfigs(brokers.stream().map(BrokerReader::resource).toList())
                .all())
        .forEach((broker, config) -> refused.addAll(deleteOwnSettings(broker, config, timeout)));
    return refused;
  }

  /**
   * Deletes the dynamic settings of one broker. Listener settings depend on each other, so they are
   * deleted in one request; all others are deleted one by one.
   *
   * @return the messages of refused changes
   */
  private List<String> deleteOwnSettings(ConfigResource broker, Config config, Duration timeout) {
    Map<String, Map<String, Optional<String>>> own = new TreeMap<>();
    config.entries().stream()
        .filter(BrokerReader::isOfOneBroker)
        .map(ConfigEntry::name)
        .forEach(name ->
            own.computeIfAbsent(name.contains("listener") ? "" : name, group -> new TreeMap<>())
                .put(name, Optional.empty()));
    List<String> refused = new ArrayList<>();
    for (Map<String, Optional<String>> together : own.values()) {
      try {
        within(timeout)
            .configure(broker, together)
            .get(
                "settings "
                    + together.keySet()
                    + " of broker "
                    + broker.name()
                    + " can't be deleted");
      } catch (RequestRefusedException e) {
        refused.add(String.valueOf(e.getMessage()));
      }
    }
    return refused;
  }

  @Override
  public void forgetTopicSettings(Map<String, Set<String>> settings, Duration timeout) {
    configureTopics(settings, name -> Optional.empty(), timeout);
  }

  @Override
  public void resetTopicSettings(Map<String, Set<String>> settings, Duration timeout) {
    Config defaults = new TopicWriter(within(timeout)).defaults();
    // One topic after the other, so that an interruption leaves at most one with these values.
    settings.forEach((topic, names) -> {
      configureTopics(
          Map.of(topic, names),
          name -> Optional.ofNullable(defaults.get(name)).map(ConfigEntry::value),
          timeout);
      forgetTopicSettings(Map.of(topic, names), timeout);
    });
  }

  private void configureTopics(
      Map<String, Set<String>> settings,
      Function<String, Optional<String>> value,
      Duration timeout) {
    Map<String, Map<String, Optional<String>>> changes = new HashMap<>();
    settings.forEach((topic, names) ->
        changes.put(topic, names.stream().collect(Collectors.toMap(name -> name, value))));
    new KafkaAdmin(kafka.eachWithin(WaitLimit.exact(timeout))).configureTopics(changes);
  }

  @Override
  public void configureTopics(Map<String, Map<String, Optional<String>>> settings) {
    new TopicWriter(kafka)
        .configure(settings)
        .forEach((topic, response) -> {
          if (!response.is(UnknownTopicOrPartitionException.class)) {
            response.get("settings of topic " + topic + " can't be changed");
          }
        });
  }

  @Override
  public List<ClusterAdmin.TopicRefusal> validateTopics(
      List<TopicPlan> created,
      Map<String, Integer> partitions,
      Map<String, Map<String, Optional<String>>> settings) {
    return new TopicValidator(new TopicWriter(kafka)).validate(created, partitions, settings);
  }

  @Override
  public void deleteTopics(Collection<String> topics) {
    new TopicWriter(kafka).delete(topics);
    if (!kafka
        .deadline()
        .pollRequest(() -> new TopicReader(kafka).existing(topics), List::isEmpty)
        .isEmpty()) {
      throw KafkaErrors.timeout(
          "deleted topics still exist; a broker is down, or clients create them again");
    }
  }

  @Override
  public Optional<Versions> versions() {
    return new Features(kafka).versions();
  }

  @Override
  public Map<String, String> topicsInterruptedBy(Collection<Integer> brokers) {
    return new FaultTolerance(kafka).interrupted(brokers::contains);
  }

  @Override
  public FeatureChange finishUpgrade(Duration timeout, Runnable before) {
    return raiseFeatures(Short.MAX_VALUE, timeout, before);
  }

  @Override
  public FeatureChange finishUpgrade(BrokerProtocol latest, Duration timeout, Runnable before) {
    return raiseFeatures(KafkaReleases.lastLevel(latest), timeout, before);
  }

  private FeatureChange raiseFeatures(short highest, Duration timeout, Runnable before) {
    try {
      return Response.of(() -> new Features(kafka).raise(highest, timeout, before))
          .get("features can't be upgraded");
    } catch (LinkageError e) {
      throw new IncompleteOperationException(
          "upgrading features requires kafka-clients 3.3 or later", e);
    }
  }

  @Override
  public List<String> ensureMembers(List<VoterPlan> members, Duration timeout) {
    try {
      return Response.of(new ControllerMembership(kafka, members, timeout)::ensure)
          .get("controllers can't be added or removed");
    } catch (LinkageError e) {
      throw new IncompleteOperationException(
          "adding and removing controllers requires kafka-clients 3.9 or later", e);
    }
  }

  @Override
  public VoterChanges voterChanges(List<VoterPlan> planned) {
    try {
      return new ControllerMembership(kafka, planned, Duration.ZERO).changes();
    } catch (LinkageError e) {
      throw new IncompleteOperationException(
          "reading the voters requires kafka-clients 3.9 or later", e);
    }
  }

  @Override
  public void ensureMemberListeners(
      List<VoterPlan> members, Map<String, Integer> listeners, Duration timeout) {
    try {
      new ControllerMembership(kafka, members, timeout).ensureListeners(listeners);
    } catch (LinkageError e) {
      throw new IncompleteOperationException(
          "changing the listeners of controllers requires kafka-clients 3.9 or later", e);
    }
  }

  @Override
  public List<Delta> userChanges(UserUpdate users, boolean logsIn) {
    return new UserSynchronizer(kafka, users).changes(logsIn);
  }

  @Override
  public void ensureUsers(UserUpdate users, Duration timeout) {
    new UserSynchronizer(kafka, users).ensure(Deadline.exact(timeout));
  }

  @Override
  public void setPasswords(UserUpdate users, Set<String> names) {
    new UserSynchronizer(kafka, users).passwords().set(names);
  }

  @Override
  public void ensurePermissions(UserUpdate users) {
    new UserSynchronizer(kafka, users).ensurePermissions();
  }

  @Override
  public void changePasswords(SaslMechanism mechanism, Map<String, Optional<String>> passwords) {
    new ScramCredentials(kafka, mechanism).change(passwords);
  }

  @Override
  public List<PartitionReplicas> partitions() {
    return replicas.partitions();
  }

  @Override
  public List<PartitionReplicas> assignments() {
    return replicas.assignments();
  }

  @Override
  public Map<Integer, String> racks() {
    return replicas.racks();
  }

  @Override
  public List<String> inSyncOnlyOn(Set<Integer> brokers) {
    return replicas.inSyncOnlyOn(brokers);
  }

  @Override
  public List<PartitionReplicas> ledBy(int broker) {
    return replicas.ledBy(broker);
  }

  @Override
  public void electPreferred(List<PartitionReplicas> partitions) {
    replicas.electPreferred(partitions);
  }

  @Override
  public Set<String> withOwnMinimum() {
    return replicas.withOwnMinimum();
  }

  @Override
  public void place(List<PartitionReplicas> partitions, Duration limit, IntConsumer left) {
    replicas.place(partitions, limit, left);
  }

  @Override
  public void throttle(Collection<String> topics, long bytesPerSecond) {
    replicas.throttle(topics, bytesPerSecond);
  }

  @Override
  public void unthrottle(Collection<String> topics) {
    replicas.unthrottle(topics);
  }

  @Override
  public void unregister(int broker) {
    replicas.unregister(broker);
  }

  @Override
  public int changeLeadersOf(int follower) {
    return replicas.changeLeadersOf(follower);
  }

  @Override
  public List<PartitionReplicas> leaderless() {
    return replicas.leaderless();
  }

  @Override
  public void electUnclean(Map<PartitionReplicas, Integer> leaders) {
    new UncleanElection(kafka).elect(leaders);
  }

  /** Moves replicas like {@link #place}, but doesn't wait for the moves of others. */
  public void placeOnly(List<PartitionReplicas> partitions, Duration limit) {
    replicas.place(partitions, Set.of(), limit, left -> {});
  }

  @Override
  public void close() {
    kafka.close();
  }
}
