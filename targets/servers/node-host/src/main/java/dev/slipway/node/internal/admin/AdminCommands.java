package dev.slipway.node.internal.admin;

import static java.util.Objects.requireNonNull;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.RequestRefusedException;
import dev.slipway.node.internal.line.Line;
import dev.slipway.node.internal.line.Reason;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Executes the requests of every start for the parent, which has no Kafka client. They need no
 * classes but those in the class-data archive.
 */
public final class AdminCommands {
  /** The system property with the folder of the cluster that this JVM hosts. */
  public static final String FOLDER = "slipway.node.folder";

  private static final int RECORDS_IN_REQUEST = 1_000;
  private static final int MOST_PROBLEMS = 10;

  private AdminCommands() {}

  /** Waits until the cluster has a controller, and at least so many brokers are registered. */
  public static void awaitBrokers(String bootstrap, int count, Duration timeout)
      throws TimeoutException {
    Deadline deadline = Deadline.exact(timeout);
    try (Admin admin = admin(bootstrap, timeout)) {
      Optional<String> seen =
          deadline.check(() -> whyNotRegistered(admin, count, deadline), Optional::isEmpty);
      if (seen.isPresent()) {
        throw new TimeoutException(
            "brokers: fewer than %d registered within %s (%s)"
                .formatted(count, timeout, seen.get()));
      }
    }
  }

  private static Optional<String> whyNotRegistered(Admin admin, int count, Deadline deadline) {
    try {
      DescribeClusterResult cluster = admin.describeCluster();
      Collection<Node> brokers = deadline.await(cluster.nodes());
      Node controller = deadline.await(cluster.controller());
      return brokers.size() >= count && controller != null && !controller.isEmpty()
          ? Optional.empty()
          : Optional.of(
              "%d registered: %s, controller: %s".formatted(brokers.size(), brokers, controller));
    } catch (ExecutionException | TimeoutException e) {
      return Optional.of(Reason.of(e));
    }
  }

  /**
   * Creates the topics of a file, in as few requests as Kafka allows. Each line has a name, the
   * number of partitions, the replication factor, and then the names and values of the topic's
   * settings. An existing topic is accepted if it has the same number of partitions.
   */
  public static void createTopics(String bootstrap, Path file, Duration timeout)
      throws IOException, ExecutionException, TimeoutException {
    List<NewTopic> topics = topics(file);
    try (Admin admin = admin(bootstrap, timeout)) {
      Deadline deadline = Deadline.exact(timeout);
      List<String> problems = new ArrayList<>();
      for (List<NewTopic> batch : batches(topics)) {
        create(admin, batch, deadline, problems);
      }
      if (!problems.isEmpty()) {
        throw new RequestRefusedException(named(problems));
      }
      awaitLeaders(admin, topics, deadline);
    }
  }

  /**
   * Waits until the leaders of all partitions respond. A new leader without the current metadata
   * refuses the first records. If it then accepts later records of the same producer, it refuses
   * the first ones for ever (KAFKA-14359). The request is the one for active producers, since the
   * client repeats it while a broker does not have the topic yet. A request for offsets fails in
   * that case (KAFKA-15425).
   */
  private static void awaitLeaders(Admin admin, List<NewTopic> topics, Deadline deadline)
      throws ExecutionException, TimeoutException {
    List<TopicPartition> partitions = new ArrayList<>();
    for (NewTopic topic : topics) {
      for (int number = 0; number < topic.numPartitions(); number++) {
        partitions.add(new TopicPartition(topic.name(), number));
      }
    }
    deadline.await(admin.describeProducers(partitions).all());
  }

  /**
   * Creates topics, and adds those that Kafka refuses to the problems. The request is repeated,
   * since a busy controller of a cluster with ZooKeeper responds with a timeout while it goes on.
   */
  private static void create(
      Admin admin, List<NewTopic> topics, Deadline deadline, List<String> problems)
      throws ExecutionException, TimeoutException {
    List<NewTopic> missing = new ArrayList<>(topics);
    List<String> reasons =
        deadline.pollRequest(() -> createOnce(admin, missing, deadline, problems), List::isEmpty);
    if (!reasons.isEmpty()) {
      throw new IllegalStateException(named(reasons));
    }
  }

  /** Leaves the topics in the list whose request is to be repeated, and returns the reasons. */
  private static List<String> createOnce(
      Admin admin, List<NewTopic> missing, Deadline deadline, List<String> problems)
      throws ExecutionException, TimeoutException {
    List<NewTopic> requested = List.copyOf(missing);
    Map<String, KafkaFuture<Void>> responses = admin.createTopics(requested).values();
    missing.clear();
    List<String> reasons = new ArrayList<>();
    for (NewTopic topic : requested) {
      try {
        deadline.await(requireNonNull(responses.get(topic.name())));
      } catch (ExecutionException e) {
        String reason = "topic '%s': %s".formatted(topic.name(), Reason.of(e));
        if (e.getCause() instanceof TopicExistsException) {
          checkPartitions(admin, topic, deadline, problems);
        } else if (e.getCause() instanceof RetriableException) {
          missing.add(topic);
          reasons.add(reason);
        } else {
          problems.add(reason);
        }
      }
    }
    return reasons;
  }

  private static String named(List<String> problems) {
    int more = problems.size() - MOST_PROBLEMS;
    return more > 0
        ? String.join("; ", problems.subList(0, MOST_PROBLEMS)) + " and " + more + " more"
        : String.join("; ", problems);
  }

  /** Divides topics, since controllers refuse a request that makes more than 10,000 records. */
  private static List<List<NewTopic>> batches(List<NewTopic> topics) {
    List<List<NewTopic>> batches = new ArrayList<>();
    long records = Long.MAX_VALUE;
    for (NewTopic topic : topics) {
      long own = 1L + topic.numPartitions() + topic.configs().size();
      if (records > RECORDS_IN_REQUEST - own) {
        batches.add(new ArrayList<>());
        records = 0;
      }
      batches.get(batches.size() - 1).add(topic);
      records += own;
    }
    return batches;
  }

  static List<NewTopic> topics(Path file) throws IOException {
    return Files.readAllLines(file).stream().map(Line::fields).map(AdminCommands::topic).toList();
  }

  private static NewTopic topic(List<String> fields) {
    Map<String, String> settings = new HashMap<>();
    for (int i = 3; i + 1 < fields.size(); i += 2) {
      settings.put(fields.get(i), fields.get(i + 1));
    }
    return new NewTopic(
            fields.get(0), Integer.parseInt(fields.get(1)), Short.parseShort(fields.get(2)))
        .configs(settings);
  }

  private static void checkPartitions(
      Admin admin, NewTopic wanted, Deadline deadline, List<String> problems)
      throws ExecutionException, TimeoutException {
    int partitions = served(admin, wanted.name(), deadline).size();
    if (partitions != wanted.numPartitions()) {
      problems.add(
          "topic '%s' exists with %d partitions (expected: %d); delete it, or set %d"
              .formatted(wanted.name(), partitions, wanted.numPartitions(), partitions));
    }
  }

  /**
   * Waits until each partition of an existing topic has a leader, and returns the partitions.
   * Restarted brokers need some time until they have the metadata of their partitions.
   */
  private static List<TopicPartitionInfo> served(Admin admin, String topic, Deadline deadline)
      throws ExecutionException, TimeoutException {
    Deadline.Request<List<TopicPartitionInfo>> describe =
        () ->
            requireNonNull(
                    deadline.await(admin.describeTopics(List.of(topic)).allTopicNames()).get(topic))
                .partitions();
    List<TopicPartitionInfo> partitions =
        deadline.pollRequest(
            () ->
                deadline.retryRequest(describe, UnknownTopicOrPartitionException.class::isInstance),
            AdminCommands::haveLeaders);
    if (!haveLeaders(partitions)) {
      throw new TimeoutException(
          "topic '%s': not served within %s, last seen: %s".formatted(topic, deadline, partitions));
    }
    return partitions;
  }

  private static boolean haveLeaders(List<TopicPartitionInfo> partitions) {
    return partitions.stream()
        .map(TopicPartitionInfo::leader)
        .allMatch(leader -> leader != null && !leader.isEmpty());
  }

  static Admin admin(String bootstrap, Duration timeout) {
    long millis = Math.max(1, Math.min(Integer.MAX_VALUE, timeout.toMillis()));
    Properties settings = security();
    settings.putAll(
        Map.of(
            "bootstrap.servers", bootstrap,
            "client.id", "slipway",
            "default.api.timeout.ms", Long.toString(millis),
            "request.timeout.ms", Long.toString(Math.min(10_000, millis)),
            "reconnect.backoff.max.ms", "100",
            "retry.backoff.ms", "50",
            "enable.metrics.push", "false",
            "auto.include.jmx.reporter", "false"));
    return Admin.create(settings);
  }

  /**
   * Returns the settings with which clients connect to a secured cluster. They are in a file in the
   * folder of the cluster.
   */
  private static Properties security() {
    Properties settings = new Properties();
    Path file = Path.of(System.getProperty(FOLDER, ""), "tls", "admin.properties");
    if (Files.exists(file)) {
      try (Reader text = Files.newBufferedReader(file)) {
        settings.load(text);
      } catch (IOException e) {
        throw new UncheckedIOException(file + ": can't be read", e);
      }
    }
    return settings;
  }
}
