package dev.slipway.node.internal.admin;

import dev.slipway.node.internal.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads and changes the assignment of replicas to brokers. */
public final class Replicas implements AutoCloseable {
  private static final String MINIMUM = "min.insync.replicas";
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

  /**
   * The time limit for the descriptions of all stored partitions. It is needed because brokers
   * never describe a partition whose topic was deleted while a broker was down.
   */
  private static final Duration DESCRIPTIONS = Duration.ofSeconds(10);

  private final Admin admin;
  private final Deadline deadline;

  /**
   * Connects to the cluster of the given bootstrap servers. All calls together must end within the
   * timeout.
   */
  public Replicas(String bootstrap, Duration timeout) {
    this.admin = AdminCommands.admin(bootstrap, timeout);
    this.deadline = Deadline.in(timeout);
  }

  /**
   * Returns all partitions, including those of internal topics. Each has four fields: topic,
   * number, the ids of the brokers, separated by commas, and whether the topic has a minimum of
   * replicas in sync of its own.
   */
  public String[] list() throws InterruptedException, ExecutionException, TimeoutException {
    Collection<TopicDescription> topics = topics();
    Set<String> withOwnMinimum = withOwnMinimum(topics);
    List<String> fields = new ArrayList<>();
    for (TopicDescription topic : topics) {
      for (TopicPartitionInfo partition : topic.partitions()) {
        fields.add(topic.name());
        fields.add(Integer.toString(partition.partition()));
        fields.add(
            partition.replicas().stream().map(Node::idString).collect(Collectors.joining(",")));
        fields.add(Boolean.toString(withOwnMinimum.contains(topic.name())));
      }
    }
    return fields.toArray(String[]::new);
  }

  /**
   * Waits until the leaders of all partitions respond, and returns the names of their topics.
   * Partitions without a running replica in sync aren't awaited, since only their users can repair
   * them.
   */
  public String[] awaitLeaders() throws InterruptedException, ExecutionException, TimeoutException {
    DescribeProducersOptions attempt =
        new DescribeProducersOptions().timeoutMs((int) DESCRIPTIONS.toMillis());
    while (true) {
      List<TopicPartition> partitions =
          topics().stream()
              .flatMap(
                  topic ->
                      topic.partitions().stream()
                          .filter(
                              partition ->
                                  partition.isr().stream().anyMatch(broker -> !broker.isEmpty()))
                          .map(
                              partition -> new TopicPartition(topic.name(), partition.partition())))
              .toList();
      try {
        answer(admin.describeProducers(partitions, attempt).all());
        return partitions.stream().map(TopicPartition::topic).distinct().toArray(String[]::new);
      } catch (ExecutionException e) {
        // A topic may have been deleted meanwhile.
        if (!(e.getCause() instanceof RetriableException) || !deadline.sleep(CHECK_INTERVAL)) {
          throw e;
        }
      }
    }
  }

  /**
   * Returns the descriptions of all topics. They are requested repeatedly, since the metadata of
   * brokers that have just started may lack partitions that they store.
   */
  private Collection<TopicDescription> topics()
      throws InterruptedException, ExecutionException, TimeoutException {
    Set<TopicPartition> stored = stored();
    Deadline descriptions = Deadline.in(DESCRIPTIONS);
    while (true) {
      Collection<TopicDescription> topics = described();
      Set<TopicPartition> missing = new HashSet<>(stored);
      topics.forEach(topic -> partitions(topic).forEach(missing::remove));
      if (missing.isEmpty() || !descriptions.sleep(CHECK_INTERVAL)) {
        return topics;
      }
    }
  }

  private Set<TopicPartition> stored()
      throws InterruptedException, ExecutionException, TimeoutException {
    List<Integer> brokers = answer(admin.describeCluster().nodes()).stream().map(Node::id).toList();
    return answer(admin.describeLogDirs(brokers).allDescriptions()).values().stream()
        .flatMap(folders -> folders.values().stream())
        .map(LogDirDescription::replicaInfos)
        .flatMap(replicas -> replicas.keySet().stream())
        .collect(Collectors.toSet());
  }

  private Collection<TopicDescription> described()
      throws InterruptedException, ExecutionException, TimeoutException {
    Set<String> names =
        answer(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
    try {
      return answer(admin.describeTopics(names).allTopicNames()).values();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof UnknownTopicOrPartitionException) {
        return List.of();
      }
      throw e;
    }
  }

  private static Stream<TopicPartition> partitions(TopicDescription topic) {
    return topic.partitions().stream()
        .map(partition -> new TopicPartition(topic.name(), partition.partition()));
  }

  private Set<String> withOwnMinimum(Collection<TopicDescription> topics)
      throws InterruptedException, ExecutionException, TimeoutException {
    List<ConfigResource> resources =
        topics.stream()
            .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic.name()))
            .toList();
    Map<ConfigResource, Config> configs = answer(admin.describeConfigs(resources).all());
    return configs.entrySet().stream()
        .filter(topic -> isOwn(topic.getValue().get(MINIMUM)))
        .map(topic -> topic.getKey().name())
        .collect(Collectors.toSet());
  }

  private static boolean isOwn(ConfigEntry setting) {
    return setting != null && setting.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
  }

  /**
   * Removes {@code min.insync.replicas} from the settings of these topics, so that the value of the
   * brokers applies.
   */
  public void removeMinimums(List<String> topics)
      throws InterruptedException, ExecutionException, TimeoutException {
    AlterConfigOp removal =
        new AlterConfigOp(new ConfigEntry(MINIMUM, ""), AlterConfigOp.OpType.DELETE);
    Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
    for (String topic : topics) {
      changes.put(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(removal));
    }
    answer(admin.incrementalAlterConfigs(changes).all());
  }

  /**
   * Moves partitions to other brokers. Returns when these have moved. Moves that others have begun
   * may take any time.
   *
   * @param fields three fields for each partition: topic, number, and the ids of the brokers
   */
  public void place(List<String> fields)
      throws InterruptedException, ExecutionException, TimeoutException {
    Map<TopicPartition, Optional<NewPartitionReassignment>> wanted = new HashMap<>();
    for (int i = 0; i + 2 < fields.size(); i += 3) {
      wanted.put(
          new TopicPartition(fields.get(i), Integer.parseInt(fields.get(i + 1))),
          Optional.of(
              new NewPartitionReassignment(
                  Stream.of(fields.get(i + 2).split(",")).map(Integer::valueOf).toList())));
    }
    if (wanted.isEmpty()) {
      return;
    }
    answer(admin.alterPartitionReassignments(wanted).all());
    Set<TopicPartition> moving = moving(wanted.keySet());
    while (!moving.isEmpty()) {
      if (!deadline.sleep(CHECK_INTERVAL)) {
        throw new TimeoutException("replicas are still being copied: " + moving);
      }
      moving = moving(wanted.keySet());
    }
  }

  private Set<TopicPartition> moving(Set<TopicPartition> partitions)
      throws InterruptedException, ExecutionException, TimeoutException {
    return answer(admin.listPartitionReassignments(partitions).reassignments()).keySet();
  }

  private <T> T answer(KafkaFuture<T> future)
      throws InterruptedException, ExecutionException, TimeoutException {
    return future.get(deadline.nanosLeft(), TimeUnit.NANOSECONDS);
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
