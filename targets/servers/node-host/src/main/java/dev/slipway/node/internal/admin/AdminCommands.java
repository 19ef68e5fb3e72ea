package dev.slipway.node.internal.admin;

import static java.util.Objects.requireNonNull;

import dev.slipway.core.problem.RequestRefusedException;
import dev.slipway.node.internal.line.Line;
import dev.slipway.node.internal.line.Reason;
import dev.slipway.node.internal.time.Deadline;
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
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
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

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

  private static final int RECORDS_IN_REQUEST = 1_000;
  private static final int MOST_PROBLEMS = 10;

  private AdminCommands() {}

  /** Waits until the cluster has a controller, and at least so many brokers are registered. */
  public static void awaitBrokers(String bootstrap, int count, Duration timeout)
      throws InterruptedException, TimeoutException {
    Deadline deadline = Deadline.in(timeout);
    String seen = "no response from a broker";
    try (Admin admin = admin(bootstrap, timeout)) {
      while (deadline.nanosLeft() > 0) {
        try {
          DescribeClusterResult cluster = admin.describeCluster();
          Collection<Node> brokers =
              cluster.nodes().get(deadline.nanosLeft(), TimeUnit.NANOSECONDS);
          Node controller = cluster.controller().get();
          if (brokers.size() >= count && controller != null && !controller.isEmpty()) {
            return;
          }
          seen = "%d registered: %s, controller: %s".formatted(brokers.size(), brokers, controller);
        } catch (ExecutionException | TimeoutException e) {
          seen = Reason.of(e);
        }
        deadline.sleep(CHECK_INTERVAL);
      }
    }
    throw new TimeoutException(
        "brokers: fewer than %d registered within %s (%s)".formatted(count, timeout, seen));
  }

  /**
   * Creates the topics of a file, in as few requests as Kafka allows. Each line has a name, the
   * number of partitions, the replication factor, and then the names and values of the topic's
   * settings. An existing topic is accepted if it has the same number of partitions.
   */
  public static void createTopics(String bootstrap, Path file, Duration timeout)
      throws IOException, InterruptedException, ExecutionException, TimeoutException {
    List<NewTopic> topics = topics(file);
    try (Admin admin = admin(bootstrap, timeout)) {
      Deadline deadline = Deadline.in(timeout);
      List<String> problems = new ArrayList<>();
      for (List<NewTopic> batch : batches(topics)) {
        create(admin, batch, deadline, timeout, problems);
      }
      if (!problems.isEmpty()) {
        throw new RequestRefusedException(named(problems));
      }
      awaitLeaders(admin, topics, timeout);
    }
  }

  /**
   * Waits until the leaders of all partitions respond. A new leader without the current metadata
   * refuses the first records. If it then accepts later records of the same producer, it refuses
   * the first ones for ever (KAFKA-14359). The request is the one for active producers, since the
   * client repeats it while a broker does not have the topic yet. A request for offsets fails in
   * that case (KAFKA-15425).
   */
  private static void awaitLeaders(Admin admin, List<NewTopic> topics, Duration timeout)
      throws InterruptedException, ExecutionException, TimeoutException {
    List<TopicPartition> partitions = new ArrayList<>();
    for (NewTopic topic : topics) {
      for (int number = 0; number < topic.numPartitions(); number++) {
        partitions.add(new TopicPartition(topic.name(), number));
      }
    }
    admin.describeProducers(partitions).all().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Creates topics, and adds those that Kafka refuses to the problems. The request is repeated,
   * since a busy controller of a cluster with ZooKeeper responds with a timeout while it goes on.
   */
  private static void create(
      Admin admin,
      List<NewTopic> topics,
      Deadline deadline,
      Duration timeout,
      List<String> problems)
      throws InterruptedException, ExecutionException, TimeoutException {
    List<NewTopic> missing = new ArrayList<>(topics);
    while (!missing.isEmpty()) {
      Map<String, KafkaFuture<Void>> responses = admin.createTopics(missing).values();
      List<NewTopic> again = new ArrayList<>();
      List<String> reasons = new ArrayList<>();
      for (NewTopic topic : missing) {
        try {
          requireNonNull(responses.get(topic.name()))
              .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
          String reason = "topic '%s': %s".formatted(topic.name(), Reason.of(e));
          if (e.getCause() instanceof TopicExistsException) {
            checkPartitions(admin, topic, timeout, problems);
          } else if (e.getCause() instanceof RetriableException) {
            again.add(topic);
            reasons.add(reason);
          } else {
            problems.add(reason);
          }
        }
      }
      if (!again.isEmpty()) {
        if (deadline.nanosLeft() <= 0) {
          throw new IllegalStateException(named(reasons));
        }
        deadline.sleep(CHECK_INTERVAL);
      }
      missing = again;
    }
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
      Admin admin, NewTopic wanted, Duration timeout, List<String> problems)
      throws InterruptedException, ExecutionException, TimeoutException {
    int partitions = served(admin, wanted.name(), timeout).size();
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
  private static List<TopicPartitionInfo> served(Admin admin, String topic, Duration timeout)
      throws InterruptedException, ExecutionException, TimeoutException {
    Deadline deadline = Deadline.in(timeout);
    String seen = "nothing";
    while (deadline.nanosLeft() > 0) {
      try {
        List<TopicPartitionInfo> partitions =
            admin
                .describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .values()
                .iterator()
                .next()
                .partitions();
        if (partitions.stream().allMatch(AdminCommands::hasLeader)) {
          return partitions;
        }
        seen = partitions.toString();
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
          throw e;
        }
        seen = "a broker without its metadata";
      }
      deadline.sleep(CHECK_INTERVAL);
    }
    throw new TimeoutException(
        "topic '%s': not served within %s, last seen: %s".formatted(topic, timeout, seen));
  }

  private static boolean hasLeader(TopicPartitionInfo partition) {
    Node leader = partition.leader();
    return leader != null && !leader.isEmpty();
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
