package dev.slipway.node.internal.admin;

import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.RequestRefusedException;
import dev.slipway.node.internal.line.FailureText;
import dev.slipway.node.internal.line.Line;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.errors.TopicExistsException;

/**
 * Executes the requests of every start for the parent, which has no Kafka client. They need no
 * classes but those in the class-data archive.
 */
public final class AdminCommands {
  /** The system property with the folder of the cluster that this JVM hosts. */
  public static final String FOLDER = "slipway.node.folder";

  /** The receiver of a client's metrics after its last request. */
  public interface LastMetrics extends Consumer<Map<MetricName, ? extends Metric>> {}

  private AdminCommands() {}

  /** Waits until the cluster has a controller, and at least so many brokers are registered. */
  public static void awaitBrokers(
      String bootstrap, int count, Duration timeout, LastMetrics afterUse) throws TimeoutException {
    try (KafkaRequests kafka = connect(bootstrap, timeout)) {
      Optional<String> seen =
          kafka.deadline().check(() -> kafka.whyNotComplete(count), Optional::isEmpty);
      afterUse.accept(kafka.admin().metrics());
      if (seen.isPresent()) {
        throw new TimeoutException(
            "The cluster did not have %s within %s (%s)"
                .formatted(
                    Quantities.count(count, "registered broker"),
                    Quantities.elapsed(timeout),
                    seen.get()));
      }
    }
  }

  /**
   * Creates the topics of a file. Each line has a name, the number of partitions, the replication
   * factor, and then the names and values of the topic's settings. An existing topic is accepted if
   * it has the same number of partitions.
   */
  public static void createTopics(
      String bootstrap, Path file, Duration timeout, LastMetrics afterUse) throws IOException {
    List<NewTopic> topics = topics(file);
    try (KafkaRequests kafka = connect(bootstrap, timeout)) {
      Map<String, Throwable> errors = new TopicWriter(kafka).create(topics);
      List<String> problems = new ArrayList<>();
      for (NewTopic topic : topics) {
        Throwable error = errors.get(topic.name());
        if (error instanceof TopicExistsException) {
          checkPartitions(kafka, topic, problems);
        } else if (error != null) {
          problems.add("topic '%s': %s".formatted(topic.name(), FailureText.of(error)));
        }
      }
      afterUse.accept(kafka.admin().metrics());
      if (!problems.isEmpty()) {
        String message = ShortList.of(problems, 10);
        throw errors.values().stream().allMatch(KafkaErrors::isRefusal)
            ? new RequestRefusedException(message)
            : new IllegalStateException(message);
      }
    }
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

  private static void checkPartitions(KafkaRequests kafka, NewTopic wanted, List<String> problems) {
    int partitions = new TopicReader(kafka).describe(wanted.name()).partitions().size();
    if (partitions == wanted.numPartitions()) {
      new TopicWriter(kafka).awaitLeaders(TopicReader.partitions(wanted.name(), partitions));
    } else {
      problems.add(
          "topic '%s' exists with %s, but the specification has %d (fix: specify %d)"
              .formatted(
                  wanted.name(),
                  Quantities.count(partitions, "partition"),
                  wanted.numPartitions(),
                  partitions));
    }
  }

  /** Opens a client whose waits all end within a time from now. */
  static KafkaRequests connect(String bootstrap, Duration timeout) {
    long millis = Math.max(1, Math.min(Integer.MAX_VALUE, timeout.toMillis()));
    Map<String, Object> settings = new HashMap<>();
    security().forEach((name, value) -> settings.put(name.toString(), value));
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
    return KafkaRequests.open(settings).within(Deadline.exact(timeout));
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
        throw new UncheckedIOException(
            "The TLS settings of the admin client in " + file + " can't be read", e);
      }
    }
    return settings;
  }
}
