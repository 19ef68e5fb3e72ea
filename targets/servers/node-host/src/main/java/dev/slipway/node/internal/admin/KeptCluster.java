package dev.slipway.node.internal.admin;

import dev.slipway.admin.internal.client.KafkaAdmin;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.TopicPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adapts the metadata in a kept data folder to the next specification. It sends the requests by the
 * classes that Kubernetes deployments use, with the Kafka client of the server.
 */
public final class KeptCluster implements AutoCloseable {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

  private final KafkaRequests client;
  private final KafkaAdmin admin;
  private final Duration timeout;
  private final Deadline deadline;

  /**
   * Connects to the cluster of the given bootstrap servers. Each call must end within the timeout.
   */
  public KeptCluster(String bootstrap, Duration timeout) {
    this.client = AdminCommands.connect(bootstrap, timeout);
    this.admin = new KafkaAdmin(KafkaRequests.of(client.admin()));
    this.timeout = timeout;
    this.deadline = Deadline.exact(timeout);
  }

  /** Returns the names of all topics when the leaders of their partitions respond. */
  public String[] awaitLeaders() {
    return new PartitionAwaiter(client).awaitLeaders();
  }

  /**
   * Returns all partitions, including those of internal topics. Each has four fields: topic,
   * number, the ids of the brokers, separated by commas, and whether the topic has a minimum of
   * replicas in sync of its own.
   */
  public String[] listReplicas() {
    new PartitionAwaiter(client).partitions();
    Set<String> withOwnMinimum = admin.withOwnMinimum();
    return admin.partitions().stream()
        .flatMap(partition ->
            Stream.of(
                partition.topic(),
                Integer.toString(partition.partition()),
                partition.brokers().stream().map(String::valueOf).collect(Collectors.joining(",")),
                Boolean.toString(withOwnMinimum.contains(partition.topic()))))
        .toArray(String[]::new);
  }

  /**
   * Moves partitions to other brokers. Returns when these have moved. Moves that others have begun
   * may take any time.
   *
   * @param fields three fields for each partition: topic, number, and the ids of the brokers
   */
  public void placeReplicas(List<String> fields) {
    List<PartitionReplicas> partitions = new ArrayList<>();
    for (int i = 0; i + 2 < fields.size(); i += 3) {
      partitions.add(
          new PartitionReplicas(
              fields.get(i),
              Integer.parseInt(fields.get(i + 1)),
              Stream.of(fields.get(i + 2).split(",", -1)).map(Integer::valueOf).toList(),
              0));
    }
    admin.placeOnly(partitions, timeout);
  }

  /**
   * Deletes settings of topics.
   *
   * @param fields two fields for each setting: the topic and the name
   */
  public void deleteTopicSettings(List<String> fields) {
    Map<String, Set<String>> settings = new HashMap<>();
    for (int i = 0; i + 1 < fields.size(); i += 2) {
      settings.computeIfAbsent(fields.get(i), first -> new HashSet<>()).add(fields.get(i + 1));
    }
    admin.forgetTopicSettings(settings, timeout);
  }

  /**
   * Creates the topics of a file, and changes the partitions, replicas and settings of those that
   * exist.
   *
   * @param withReplicas the topics whose specification has a number of replicas
   */
  public void ensureTopics(Path file, Set<String> withReplicas) throws IOException {
    List<TopicPlan> topics =
        AdminCommands.topics(file).stream()
            .map(topic ->
                new TopicPlan(
                    topic.name(),
                    topic.numPartitions(),
                    topic.replicationFactor(),
                    withReplicas.contains(topic.name()),
                    topic.configs()))
            .toList();
    admin.ensureTopics(topics, timeout);
  }

  /**
   * Upgrades the features, unless the metadata has the newest version already.
   *
   * @throws TimeoutException if a node refuses the new levels until the time limit; restarted nodes
   *     support only the levels of their last start until they are registered
   */
  public void upgradeFeatures() throws TimeoutException {
    Optional<String> refused =
        deadline.poll(CHECK_INTERVAL, this::raiseFeatures, Optional::isEmpty);
    if (refused.isPresent()) {
      throw new TimeoutException(
          "Kafka's feature levels, such as metadata.version, were not upgraded within %s (%s)"
              .formatted(Quantities.elapsed(timeout), refused.get()));
    }
  }

  private Optional<String> raiseFeatures() {
    return admin.finishUpgrade(timeout, () -> {}).refused();
  }

  /**
   * Changes a setting of all brokers, unless all have that value. Returns when each of them uses
   * it.
   */
  public void configureBrokers(String name, String value) throws TimeoutException {
    if (brokersWithout(name, value).isEmpty()) {
      return;
    }
    admin.changeAll(Map.of(name, Optional.of(value)), timeout);
    if (!deadline.until(CHECK_INTERVAL, () -> brokersWithout(name, value).isEmpty())) {
      throw new TimeoutException(
          "The setting %s=%s was not applied within %s by these brokers: %s"
              .formatted(
                  name,
                  value,
                  Quantities.elapsed(timeout),
                  ShortList.of(brokersWithout(name, value), 10)));
    }
  }

  private List<Integer> brokersWithout(String name, String value) {
    return admin.settings(List.of(name), admin.racks().keySet()).entrySet().stream()
        .filter(broker ->
            broker.getValue().values().stream().noneMatch(setting -> setting.value().equals(value)))
        .map(Map.Entry::getKey)
        .toList();
  }

  @Override
  public void close() {
    admin.close();
  }
}
