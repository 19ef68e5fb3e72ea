package dev.slipway.verify.internal.admin;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.probe.BrokersUnavailableException;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.probe.ClusterAdmin.Backlog;
import dev.slipway.core.probe.ClusterAdmin.FeatureChange;
import dev.slipway.core.probe.ClusterAdmin.SettingInForce;
import dev.slipway.core.probe.UserUpdate;
import dev.slipway.core.problem.RequestRefusedException;
import dev.slipway.core.replica.PartitionReplicas;
import dev.slipway.core.replica.ReplicaAdmin;
import dev.slipway.verify.internal.request.Batches;
import dev.slipway.verify.internal.request.KafkaErrors;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Administers a cluster with the Kafka admin client. */
public final class KafkaAdmin implements ClusterAdmin {
  /** The time limit for a response, which is also the default of Kafka's clients. */
  private static final Duration ANSWER = Duration.ofSeconds(30);

  /** The time limit for a response to requests that are repeated. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

  private static final int MOST_PROBLEMS = 10;

  private final Admin admin;
  private final KafkaReplicaAdmin replicas;

  public KafkaAdmin(Admin admin) {
    this.admin = admin;
    replicas = new KafkaReplicaAdmin(admin);
  }

  @Override
  public Optional<String> whyNotComplete(int brokers) {
    try {
      DescribeClusterResult cluster = admin.describeCluster();
      int registered = wait(cluster.nodes(), REQUEST_TIMEOUT).size();
      if (registered < brokers) {
        return Optional.of(registered + " of " + brokers + " brokers are registered");
      }
      return present(wait(cluster.controller(), REQUEST_TIMEOUT)).isPresent()
          ? Optional.empty()
          : Optional.of("no broker is the controller");
    } catch (ExecutionException | TimeoutException e) {
      return Optional.of(unanswered(e));
    }
  }

  @Override
  public void ensureTopics(List<TopicPlan> topics, Duration timeout) {
    Deadline deadline = Deadline.exact(timeout);
    TopicCreation creation = new TopicCreation(admin, topics, deadline);
    creation.run();
    List<String> problems = new ArrayList<>(creation.refusals());
    TopicChanges changes = new TopicChanges(admin, replicas, topics, deadline);
    problems.addAll(changes.run(creation.there()));
    if (!problems.isEmpty()) {
      String message = "topics are not as planned: [" + ShortList.of(problems, MOST_PROBLEMS) + "]";
      throw creation.wasRefused() || changes.wasRefused()
          ? new RequestRefusedException(message)
          : new IllegalStateException(message);
    }
  }

  @Override
  public Map<String, String> topicDifferences(List<TopicPlan> topics) {
    Map<String, Set<String>> settings = new HashMap<>();
    topics.forEach(topic -> settings.put(topic.name(), topic.settings().keySet()));
    return texts(TopicState.deltas(topics, topics(settings), Map.of()));
  }

  private static Map<String, String> texts(List<Delta> deltas) {
    Map<String, String> texts = new TreeMap<>();
    for (Delta delta : deltas) {
      texts.merge(
          delta.subject().name(),
          (delta.path()
                  + " "
                  + delta.before().orElse("none")
                  + " → "
                  + delta.after().orElse("none"))
              .strip(),
          (first, next) -> first + "; " + next);
    }
    return texts;
  }

  @Override
  public Map<String, TopicState> topics(Map<String, Set<String>> settings) {
    try {
      return Deadline.adaptive(ANSWER)
          .retryRequest(
              () -> TopicReader.states(admin, settings),
              UnknownTopicOrPartitionException.class::isInstance);
    } catch (ExecutionException | TimeoutException e) {
      throw failure(e);
    }
  }

  @Override
  public void prepareProbes(int brokers, Duration timeout) {
    prepareProbes(IntStream.range(0, brokers).boxed().toList(), timeout);
  }

  @Override
  public void prepareProbes(List<Integer> brokers, Duration timeout) {
    try {
      new ProbeTopic(admin, brokers).ensure(Deadline.exact(timeout));
    } catch (ExecutionException | TimeoutException leftToTheFirstVerification) {
      return;
    }
  }

  /**
   * Returns the reason why a broker can't be restarted yet, if there is one. Each partition with a
   * replica on the broker must keep its minimum of in-sync replicas without it. If it has fewer
   * other replicas, all of those must be in sync, because the last in-sync replica can be the only
   * complete one.
   */
  @Override
  public Optional<String> whyNotRestart(int broker) {
    try {
      return new RestartCheck(admin).whyNot(broker);
    } catch (ExecutionException | TimeoutException e) {
      return Optional.of(unanswered(e));
    }
  }

  @Override
  public Optional<String> whyNotInformed(int broker) {
    try {
      return new RestartCheck(admin).whyNotInformed(broker);
    } catch (ExecutionException | TimeoutException e) {
      return Optional.of(unanswered(e));
    }
  }

  @Override
  public Optional<Backlog> backlog(int broker) {
    try {
      return new BacklogReader(admin).read(broker);
    } catch (ExecutionException | TimeoutException unknown) {
      return Optional.empty();
    }
  }

  @Override
  public Map<String, Integer> partitionCounts(Collection<String> topics) {
    Map<String, Set<String>> noSettings = new HashMap<>();
    topics.forEach(topic -> noSettings.put(topic, Set.of()));
    return topics(noSettings).entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, topic -> topic.getValue().partitions()));
  }

  @Override
  public Optional<Integer> controller() {
    try {
      return present(answer(admin.describeCluster().controller())).map(Node::id);
    } catch (ExecutionException | TimeoutException e) {
      throw failure(e);
    }
  }

  @Override
  public Map<Integer, Map<String, SettingInForce>> settings(
      Collection<String> keys, Collection<Integer> brokers) {
    List<ConfigResource> resources = brokers.stream().map(KafkaAdmin::resource).toList();
    Map<Integer, Map<String, SettingInForce>> found = new TreeMap<>();
    try {
      answer(
              admin
                  .describeConfigs(resources, new DescribeConfigsOptions().includeSynonyms(true))
                  .all())
          .forEach(
              (resource, config) ->
                  found.put(
                      Integer.parseInt(resource.name()),
                      keys.stream()
                          .flatMap(key -> Stream.ofNullable(config.get(key)))
                          .filter(entry -> entry.value() != null)
                          .collect(Collectors.toMap(ConfigEntry::name, KafkaAdmin::inForce))));
      return found;
    } catch (ExecutionException | TimeoutException e) {
      throw failure(e);
    }
  }

  private static SettingInForce inForce(ConfigEntry entry) {
    return new SettingInForce(
        entry.value(),
        isOfOneBroker(entry),
        entry.synonyms().stream()
            // Other synonyms are settings with a different name that also affect this one.
            .filter(other -> other.name().equals(entry.name()))
            .filter(other -> other.source() == ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG)
            .map(ConfigEntry.ConfigSynonym::value)
            .filter(Objects::nonNull)
            .findFirst());
  }

  @Override
  public void change(int broker, Map<String, Optional<String>> settings, Duration timeout) {
    change(
        resource(broker), "settings of broker " + broker + " can't be changed", settings, timeout);
  }

  @Override
  public void changeAll(Map<String, Optional<String>> settings, Duration timeout) {
    ConfigResource all = new ConfigResource(ConfigResource.Type.BROKER, "");
    change(all, "settings of the brokers can't be changed", settings, timeout);
  }

  private void change(
      ConfigResource resource,
      String refused,
      Map<String, Optional<String>> settings,
      Duration timeout) {
    try {
      wait(admin.incrementalAlterConfigs(Map.of(resource, changes(settings))).all(), timeout);
    } catch (ExecutionException | TimeoutException e) {
      throw KafkaErrors.failure(refused, e);
    }
  }

  private static List<AlterConfigOp> changes(Map<String, Optional<String>> settings) {
    return settings.entrySet().stream()
        .map(
            setting ->
                new AlterConfigOp(
                    new ConfigEntry(setting.getKey(), setting.getValue().orElse("")),
                    setting.getValue().isPresent()
                        ? AlterConfigOp.OpType.SET
                        : AlterConfigOp.OpType.DELETE))
        .toList();
  }

  @Override
  public List<String> forgetOwnSettings(Collection<Integer> brokers, Duration timeout) {
    List<String> refused = new ArrayList<>();
    try {
      answer(admin.describeConfigs(brokers.stream().map(KafkaAdmin::resource).toList()).all())
          .forEach((broker, config) -> refused.addAll(deleteOwnSettings(broker, config, timeout)));
      return refused;
    } catch (ExecutionException | TimeoutException e) {
      throw failure(e);
    }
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
        .filter(KafkaAdmin::isOfOneBroker)
        .map(ConfigEntry::name)
        .forEach(
            name ->
                own.computeIfAbsent(name.contains("listener") ? "" : name, group -> new TreeMap<>())
                    .put(name, Optional.empty()));
    List<String> refused = new ArrayList<>();
    for (Map<String, Optional<String>> together : own.values()) {
      try {
        change(
            broker,
            "settings " + together.keySet() + " of broker " + broker.name() + " can't be deleted",
            together,
            timeout);
      } catch (RequestRefusedException e) {
        refused.add(String.valueOf(e.getMessage()));
      }
    }
    return refused;
  }

  private static boolean isOfOneBroker(ConfigEntry entry) {
    return entry.source() == ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG;
  }

  @Override
  public void forgetTopicSettings(Map<String, Set<String>> settings, Duration timeout) {
    for (List<Map.Entry<String, Set<String>>> batch :
        Batches.of(settings.entrySet(), topic -> topic.getValue().size())) {
      Map<ConfigResource, Collection<AlterConfigOp>> all = new HashMap<>();
      for (Map.Entry<String, Set<String>> topic : batch) {
        Map<String, Optional<String>> deletions = new TreeMap<>();
        topic.getValue().forEach(key -> deletions.put(key, Optional.empty()));
        all.put(new ConfigResource(ConfigResource.Type.TOPIC, topic.getKey()), changes(deletions));
      }
      admin
          .incrementalAlterConfigs(all)
          .values()
          .forEach(
              (topic, response) -> {
                try {
                  wait(response, timeout);
                } catch (ExecutionException | TimeoutException e) {
                  if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                    throw KafkaErrors.failure(
                        "settings of topic " + topic.name() + " can't be deleted", e);
                  }
                }
              });
    }
  }

  @Override
  public void resetTopicSettings(Map<String, Set<String>> settings, Duration timeout) {
    NewTopic unused = new NewTopic(UUID.randomUUID().toString(), 1, (short) 1);
    try {
      Config defaults =
          wait(
              admin
                  .createTopics(List.of(unused), new CreateTopicsOptions().validateOnly(true))
                  .config(unused.name()),
              timeout);
      for (Map.Entry<String, Set<String>> topic : settings.entrySet()) {
        Map<String, Optional<String>> values = new TreeMap<>();
        topic
            .getValue()
            .forEach(
                key ->
                    values.put(
                        key, Optional.ofNullable(defaults.get(key)).map(ConfigEntry::value)));
        change(
            new ConfigResource(ConfigResource.Type.TOPIC, topic.getKey()),
            "settings of topic " + topic.getKey() + " can't be reset",
            values,
            timeout);
        forgetTopicSettings(Map.of(topic.getKey(), topic.getValue()), timeout);
      }
    } catch (ExecutionException | TimeoutException e) {
      throw failure(e);
    }
  }

  @Override
  public FeatureChange finishUpgrade(Duration timeout, Runnable before) {
    try {
      return new Features(admin).raise(timeout, before);
    } catch (ExecutionException | TimeoutException e) {
      throw KafkaErrors.failure("features can't be upgraded", e);
    } catch (LinkageError e) {
      throw new IllegalStateException("upgrading features requires kafka-clients 3.3 or later", e);
    }
  }

  @Override
  public List<String> ensureMembers(List<VoterPlan> members, Duration timeout) {
    try {
      return new ControllerMembership(admin, members, timeout).ensure();
    } catch (ExecutionException | TimeoutException e) {
      throw KafkaErrors.failure("controllers can't be added or removed", e);
    } catch (LinkageError e) {
      throw new IllegalStateException(
          "adding and removing controllers requires kafka-clients 3.9 or later", e);
    }
  }

  @Override
  public void ensureMemberListeners(
      List<VoterPlan> members, Map<String, Integer> listeners, Duration timeout) {
    try {
      new ControllerMembership(admin, members, timeout).ensureListeners(listeners);
    } catch (ExecutionException | TimeoutException e) {
      throw failure(e);
    } catch (LinkageError e) {
      throw new IllegalStateException(
          "changing the listeners of controllers requires kafka-clients 3.9 or later", e);
    }
  }

  @Override
  public Map<String, String> userDifferences(UserUpdate users) {
    return texts(userChanges(users, true));
  }

  @Override
  public List<Delta> userChanges(UserUpdate users, boolean logsIn) {
    try {
      return new UserSynchronizer(admin, users).changes(logsIn);
    } catch (ExecutionException | TimeoutException | IOException e) {
      throw failure(e);
    }
  }

  @Override
  public void ensureUsers(UserUpdate users, Duration timeout) {
    try {
      new UserSynchronizer(admin, users).ensure(Deadline.exact(timeout));
    } catch (ExecutionException | TimeoutException | IOException e) {
      throw failure(e);
    }
  }

  @Override
  public void ensurePermissions(UserUpdate users) {
    try {
      new UserSynchronizer(admin, users).ensurePermissions();
    } catch (ExecutionException | TimeoutException | IOException e) {
      throw failure(e);
    }
  }

  @Override
  public ReplicaAdmin replicas() {
    return replicas;
  }

  /** Moves replicas like {@link ReplicaAdmin#place}, but doesn't wait for the moves of others. */
  public void placeOnly(List<PartitionReplicas> partitions, Duration limit) {
    replicas.place(partitions, Set.of(), limit, left -> {});
  }

  private static ConfigResource resource(int broker) {
    return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker));
  }

  static String unanswered(Exception failure) {
    return "requests to the brokers failed: " + KafkaErrors.seen(failure);
  }

  /**
   * Returns the exception for a failed request. Its type shows whether the request can be repeated.
   */
  static IllegalStateException failure(Exception cause) {
    return cause instanceof TimeoutException
            || cause instanceof IOException
            || cause.getCause() instanceof RetriableException
        ? new BrokersUnavailableException(unanswered(cause), cause)
        : KafkaErrors.failure("requests to the brokers failed", cause);
  }

  private static Optional<Node> present(Node node) {
    return Optional.ofNullable(node).filter(known -> !known.isEmpty());
  }

  public static <T> T answer(KafkaFuture<T> future) throws ExecutionException, TimeoutException {
    return Deadline.adaptive(ANSWER).await(future);
  }

  static <T> T wait(KafkaFuture<T> future, Duration limit)
      throws ExecutionException, TimeoutException {
    return Deadline.exact(limit).await(future);
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
