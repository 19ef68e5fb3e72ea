package dev.slipway.kubernetes.internal.agent;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * A Java agent that keeps a file while a broker that has just started lacks records. The probes
 * fail while the file exists, so the PodDisruptionBudget allows no further eviction.
 *
 * <p>Partitions without a leader don't count, since nothing can be copied from them. So a cluster
 * starts after a complete outage.
 */
public final class CatchUpAgent {
  private static final String MAIN = "kafka.Kafka ";
  private static final int TOPICS_IN_REQUEST = 500;
  private static final long SHORTEST_PAUSE_MILLIS = 100;
  private static final long LONGEST_PAUSE_MILLIS = 5_000;

  /**
   * The time without metadata after which the broker counts as ready, since it can't catch up
   * anyway.
   */
  private static final Duration SILENCE = Duration.ofMinutes(2);

  private final Path marker;
  private final Map<String, String> settings;

  CatchUpAgent(Path marker, Map<String, String> settings) {
    this.marker = marker;
    this.settings = settings;
  }

  /**
   * Starts the agent. It does nothing in Kafka's tools.
   *
   * @param marker the path of the file; null if the jar is only needed on the class path
   */
  public static void premain(@Nullable String marker) {
    String command = System.getProperty("sun.java.command", "");
    if (marker == null || !command.startsWith(MAIN)) {
      return;
    }
    try (InputStream file = Files.newInputStream(Path.of(command.split(" ", -1)[1]))) {
      Properties properties = new Properties();
      properties.load(file);
      Map<String, String> settings = new HashMap<>();
      properties
          .stringPropertyNames()
          .forEach(key -> settings.put(key, properties.getProperty(key)));
      CatchUpAgent agent = new CatchUpAgent(Path.of(marker), settings);
      agent.mark("its replicas are not checked yet");
      Thread thread = new Thread(agent::run, "slipway-catch-up");
      thread.setDaemon(true);
      thread.start();
    } catch (IOException | RuntimeException e) {
      warn(e);
    }
  }

  /** Returns when the replicas are in sync or can't be checked, and deletes the file. */
  void run() {
    try {
      int port = awaitPort();
      Admin admin = Admin.create(clientSettings(port));
      try {
        awaitReplicas(
            admin, Integer.parseInt(settings.getOrDefault("node.id", setting("broker.id"))));
      } finally {
        admin.close(Duration.ZERO);
      }
    } catch (IOException | ExecutionException | RuntimeException | LinkageError e) {
      warn(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      try {
        Files.deleteIfExists(marker);
      } catch (IOException e) {
        warn(e);
      }
    }
  }

  private String setting(String key) {
    return settings.getOrDefault(key, "");
  }

  /**
   * Returns the entry of the inter-broker listener in a list of listeners, after its last colon.
   */
  private String ofListener(String key) {
    for (String entry : setting(key).split(",", -1)) {
      if (entry.startsWith(setting("inter.broker.listener.name") + ":")) {
        return entry.substring(entry.lastIndexOf(':') + 1);
      }
    }
    throw new IllegalArgumentException(key + ": no inter-broker listener");
  }

  private int awaitPort() throws InterruptedException {
    int port = Integer.parseInt(ofListener("listeners"));
    while (true) {
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
        return socket.getPort();
      } catch (IOException recovering) {
        Thread.sleep(SHORTEST_PAUSE_MILLIS);
      }
    }
  }

  /** Returns the settings with which the broker itself connects to the others. */
  private Map<String, Object> clientSettings(int port) {
    String prefix =
        "listener.name." + setting("inter.broker.listener.name").toLowerCase(Locale.ROOT) + ".";
    Map<String, Object> client = new HashMap<>();
    settings.forEach(
        (key, value) -> {
          if (key.startsWith(prefix + "ssl.")) {
            client.put(key.substring(prefix.length()), value);
          } else if (key.startsWith("ssl.") || key.startsWith("config.providers")) {
            client.putIfAbsent(key, value);
          }
        });
    client.put("security.protocol", ofListener("listener.security.protocol.map"));
    String mechanism = setting("sasl.mechanism.inter.broker.protocol");
    if (ofListener("listener.security.protocol.map").startsWith("SASL")) {
      client.put("sasl.mechanism", mechanism);
      client.put(
          "sasl.jaas.config",
          setting(prefix + mechanism.toLowerCase(Locale.ROOT) + ".sasl.jaas.config"));
    }
    client.put("bootstrap.servers", "localhost:" + port);
    client.put("client.id", "slipway-catch-up");
    // The name of a pod may still resolve to its former address.
    client.put("socket.connection.setup.timeout.ms", "1000");
    return client;
  }

  private void awaitReplicas(Admin admin, int broker)
      throws IOException, ExecutionException, InterruptedException {
    long responded = System.nanoTime();
    for (long pause = SHORTEST_PAUSE_MILLIS;
        ;
        pause = Math.min(LONGEST_PAUSE_MILLIS, pause + pause / 2)) {
      try {
        // Metadata that has this registration also has the end of the former one.
        if (admin.describeCluster().nodes().get().stream().anyMatch(node -> node.id() == broker)) {
          long behind = behind(admin, broker);
          if (behind == 0) {
            return;
          }
          responded = System.nanoTime();
          mark("replicas that are not in sync yet: " + behind);
        }
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof RetriableException)) {
          throw e;
        }
      }
      if (System.nanoTime() - responded > SILENCE.toNanos()) {
        throw new IOException("no metadata for " + SILENCE.toSeconds() + " s");
      }
      Thread.sleep(pause);
    }
  }

  private static long behind(Admin admin, int broker)
      throws ExecutionException, InterruptedException {
    List<String> names =
        new ArrayList<>(admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get());
    long behind = 0;
    for (int first = 0; first < names.size(); first += TOPICS_IN_REQUEST) {
      for (KafkaFuture<TopicDescription> topic :
          admin
              .describeTopics(
                  names.subList(first, Math.min(names.size(), first + TOPICS_IN_REQUEST)))
              .topicNameValues()
              .values()) {
        try {
          behind +=
              topic.get().partitions().stream()
                  .filter(partition -> isBehind(partition, broker))
                  .count();
        } catch (ExecutionException e) {
          if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
            throw e;
          }
        }
      }
    }
    return behind;
  }

  static boolean isBehind(TopicPartitionInfo partition, int broker) {
    return partition.leader() != null
        && !partition.leader().isEmpty()
        && partition.replicas().stream().anyMatch(node -> node.id() == broker)
        && partition.isr().stream().noneMatch(node -> node.id() == broker);
  }

  private void mark(String reason) throws IOException {
    Files.writeString(marker, reason + "\n");
  }

  private static void warn(Throwable cause) {
    System.out.println("WARN This broker becomes ready without a check of its replicas: " + cause);
  }
}
