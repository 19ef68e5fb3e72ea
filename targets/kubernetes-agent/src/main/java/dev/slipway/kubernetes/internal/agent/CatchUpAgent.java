package dev.slipway.kubernetes.internal.agent;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import javax.management.JMException;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * A Java agent that keeps a file while a node that has just started can't take the place of
 * another: a broker lacks records, or a controller doesn't vote. The probes fail while the file
 * exists, so the PodDisruptionBudget allows no further eviction. The agent ends if somebody deletes
 * the file.
 *
 * <p>Partitions without a leader don't count, since nothing can be copied from them. So a cluster
 * starts after a complete outage. Nor do replicas that a reassignment adds.
 */
public final class CatchUpAgent {
  static final String CLIENT_ID = "slipway-catch-up";

  private static final String MAIN = "kafka.Kafka ";
  private static final int TOPICS_IN_REQUEST = 500;
  private static final long SHORTEST_PAUSE_MILLIS = 100;
  private static final long LONGEST_PAUSE_MILLIS = 5_000;

  /**
   * The time without metadata after which the broker counts as ready, since it can't catch up
   * anyway.
   */
  private static final Duration SILENCE = Duration.ofMinutes(2);

  private static final Duration PAUSE_AFTER_SHUTDOWN = Duration.ofSeconds(2);

  private final Path marker;
  private final Map<String, String> settings;

  CatchUpAgent(Path marker, Map<String, String> settings) {
    this.marker = marker;
    this.settings = settings;
  }

  /**
   * Starts the agent. It does nothing in Kafka's tools.
   *
   * @param marker the path of the file; null if the node is not checked
   */
  public static void premain(@Nullable String marker) {
    String command = System.getProperty("sun.java.command", "");
    if (!command.startsWith(MAIN)) {
      return;
    }
    ShutdownLimit.install();
    String unfinished = System.getProperty("agent.unfinished");
    try {
      if (unfinished != null) {
        UnfinishedMetric.register(Path.of(unfinished));
      }
    } catch (JMException e) {
      System.out.println("WARN Unfinished deployments are not reported: " + e);
    }
    if (marker == null) {
      return;
    }
    try {
      Path file = Path.of(command.split(" ", -1)[1]);
      CatchUpAgent agent = new CatchUpAgent(Path.of(marker), read(file));
      new VolumeGuard(agent, file, agent.marker).await();
      QuorumStateFile.discardIfUnusable(agent.settings);
      Files.writeString(agent.marker, "it is not checked yet\n");
      Thread thread = new Thread(agent::run, "slipway-catch-up");
      thread.setDaemon(true);
      thread.start();
      if (agent.isBroker()) {
        int port = agent.port(agent.setting("inter.broker.listener.name"));
        Runtime.getRuntime()
            .addShutdownHook(new Thread(() -> pauseAfterShutdown(port), "slipway-pause"));
      }
    } catch (IOException | RuntimeException e) {
      warn(e);
    }
  }

  /** Reads a file with the settings of a node. */
  static Map<String, String> read(Path path) throws IOException {
    try (InputStream file = Files.newInputStream(path)) {
      Properties properties = new Properties();
      properties.load(file);
      Map<String, String> settings = new HashMap<>();
      properties
          .stringPropertyNames()
          .forEach(key -> settings.put(key, properties.getProperty(key)));
      return settings;
    }
  }

  /**
   * Keeps the pod for a while after the broker has closed its ports. Clients try to connect until
   * their metadata lacks the broker. The pod refuses them at once, but an attempt that reaches a
   * deleted pod gets no response, and blocks all writes to that broker for up to 30 seconds.
   */
  private static void pauseAfterShutdown(int port) {
    try {
      while (isOpen(port)) {
        Thread.sleep(SHORTEST_PAUSE_MILLIS);
      }
      Thread.sleep(PAUSE_AFTER_SHUTDOWN.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns when the node has caught up or can't be checked, and deletes the file. */
  void run() {
    try {
      String members = System.getProperty("agent.members");
      // A controller that is added to the quorum becomes a member only when it is ready.
      if (members != null
          && ("," + Files.readString(Path.of(members))).contains("," + setting("node.id") + "@")) {
        awaitVote();
      }
      if (!isBroker()) {
        return;
      }
      mark("its replicas are not checked yet");
      int port = port(setting("inter.broker.listener.name"));
      while (!isOpen(port)) {
        Thread.sleep(SHORTEST_PAUSE_MILLIS);
      }
      Admin admin = Admin.create(clientSettings("localhost:" + port));
      try {
        awaitReplicas(admin, id());
      } finally {
        admin.close(Duration.ZERO);
      }
    } catch (NoSuchFileException e) {
      warn(e.getFile() + " was deleted");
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

  int id() {
    return id(settings);
  }

  static int id(Map<String, String> settings) {
    return Integer.parseInt(
        settings.getOrDefault("node.id", settings.getOrDefault("broker.id", "")));
  }

  /** Returns the port of this node's controller; empty if the node is only a broker. */
  OptionalInt controllerPort() {
    return setting("process.roles").contains("controller")
        ? OptionalInt.of(port(setting("controller.listener.names").split(",", -1)[0]))
        : OptionalInt.empty();
  }

  String setting(String key) {
    return settings.getOrDefault(key, "");
  }

  /** Returns the entry of a listener in a list of listeners, after its last colon. */
  private String ofListener(String name, String key) {
    for (String entry : setting(key).split(",", -1)) {
      if (entry.startsWith(name + ":")) {
        return entry.substring(entry.lastIndexOf(':') + 1);
      }
    }
    throw new IllegalArgumentException(key + ": no listener " + name);
  }

  private boolean isBroker() {
    return !setting("process.roles").equals("controller");
  }

  private int port(String listener) {
    return Integer.parseInt(ofListener(listener, "listeners"));
  }

  private static boolean isOpen(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException starting) {
      return false;
    }
  }

  /** Waits until the controller leads or follows as a voter. An observer's log grows, too. */
  private void awaitVote() throws IOException, InterruptedException {
    mark("it doesn't vote; if it has lost its volume, the next deployment adds it to the quorum");
    // Kafka's metrics are in JMX before it opens this port. In a combined node, the broker adds
    // them.
    int port =
        isBroker() ? port(setting("inter.broker.listener.name")) : controllerPort().orElseThrow();
    for (boolean hasStarted = false; Files.exists(marker); ) {
      try {
        Object state =
            ManagementFactory.getPlatformMBeanServer()
                .getAttribute(new ObjectName("kafka.server:type=raft-metrics"), "current-state");
        if (state.equals("leader") || state.equals("follower")) {
          return;
        }
      } catch (JMException missing) {
        if (hasStarted) {
          warn("Kafka's metrics are not in JMX, so its vote is unknown");
          return;
        }
        hasStarted = isOpen(port);
      }
      Thread.sleep(SHORTEST_PAUSE_MILLIS);
    }
  }

  /** Returns the settings with which the broker itself connects to the others. */
  Map<String, Object> clientSettings(String bootstrap) {
    String prefix =
        "listener.name." + setting("inter.broker.listener.name").toLowerCase(Locale.ROOT) + ".";
    Map<String, Object> client = new HashMap<>();
    settings.forEach((key, value) -> {
      if (key.startsWith(prefix + "ssl.")) {
        client.put(key.substring(prefix.length()), value);
      } else if (key.startsWith("ssl.") || key.startsWith("config.providers")) {
        client.putIfAbsent(key, value);
      }
    });
    String protocol =
        ofListener(setting("inter.broker.listener.name"), "listener.security.protocol.map");
    client.put("security.protocol", protocol);
    String mechanism = setting("sasl.mechanism.inter.broker.protocol");
    if (protocol.startsWith("SASL")) {
      client.put("sasl.mechanism", mechanism);
      client.put(
          "sasl.jaas.config",
          setting(prefix + mechanism.toLowerCase(Locale.ROOT) + ".sasl.jaas.config"));
    }
    client.put("bootstrap.servers", bootstrap);
    client.put("client.id", CLIENT_ID);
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
    Set<TopicPartition> behind =
        partitions(topics(admin), partition -> isBehind(partition, broker));
    if (!behind.isEmpty()) {
      removeAdded(behind, admin, broker);
    }
    return behind.size();
  }

  /** Describes all topics. */
  static List<TopicDescription> topics(Admin admin)
      throws ExecutionException, InterruptedException {
    return topics(
        admin, admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get());
  }

  /** Describes those of some topics that exist. */
  static List<TopicDescription> topics(Admin admin, Collection<String> topics)
      throws ExecutionException, InterruptedException {
    List<String> names = new ArrayList<>(topics);
    List<TopicDescription> found = new ArrayList<>();
    for (int first = 0; first < names.size(); first += TOPICS_IN_REQUEST) {
      for (KafkaFuture<TopicDescription> topic :
          admin
              .describeTopics(
                  names.subList(first, Math.min(names.size(), first + TOPICS_IN_REQUEST)))
              .topicNameValues()
              .values()) {
        try {
          found.add(topic.get());
        } catch (ExecutionException e) {
          if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
            throw e;
          }
        }
      }
    }
    return found;
  }

  /** Returns those partitions of some topics that pass a test. */
  private static Set<TopicPartition> partitions(
      Collection<TopicDescription> topics, Predicate<TopicPartitionInfo> which) {
    Set<TopicPartition> found = new HashSet<>();
    for (TopicDescription topic : topics) {
      topic.partitions().stream()
          .filter(which)
          .forEach(partition -> found.add(new TopicPartition(topic.name(), partition.partition())));
    }
    return found;
  }

  /** Removes the replicas that are being added. They count if no controller responds. */
  private static void removeAdded(Set<TopicPartition> behind, Admin admin, int broker)
      throws InterruptedException {
    try {
      admin
          .listPartitionReassignments(
              new ListPartitionReassignmentsOptions().timeoutMs((int) LONGEST_PAUSE_MILLIS))
          .reassignments()
          .get()
          .forEach((partition, move) -> {
            if (move.addingReplicas().contains(broker)) {
              behind.remove(partition);
            }
          });
    } catch (ExecutionException e) {
      System.out.println("WARN Reassignments can't be listed: " + e.getCause());
    }
  }

  static boolean isBehind(TopicPartitionInfo partition, int broker) {
    return partition.leader() != null
        && !partition.leader().isEmpty()
        && partition.replicas().stream().anyMatch(node -> node.id() == broker)
        && partition.isr().stream().noneMatch(node -> node.id() == broker);
  }

  /** Replaces the text of the file, and fails if the file was deleted. */
  private void mark(String reason) throws IOException {
    Files.writeString(
        marker, reason + "\n", StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
  }

  private static void warn(Object cause) {
    System.out.println("WARN This node becomes ready without a complete check: " + cause);
  }
}
