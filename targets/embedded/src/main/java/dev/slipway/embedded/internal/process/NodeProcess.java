package dev.slipway.embedded.internal.process;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.system.OperatingSystem;
import dev.slipway.core.plan.PlannedSetting;
import dev.slipway.embedded.internal.folder.IoErrorMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A child JVM that hosts nodes. It runs until it is closed or killed, or this JVM ends. For the
 * warm server, that ends only the connection and its cluster.
 *
 * <p>Futures fail with a {@link NodeFailure}. They are completed on the thread that reads from the
 * child, which must not be blocked.
 */
public final class NodeProcess implements AutoCloseable {

  /** The type of a node. */
  public enum Kind {
    ZOOKEEPER("zookeeper"),
    /** A broker that stores its metadata in ZooKeeper. */
    KAFKA("kafka"),
    /** A KRaft node: a broker, a controller or both. */
    KRAFT("kraft");

    private final String word;

    Kind(String word) {
      this.word = word;
    }
  }

  private static final Logger LOG = Loggers.of(NodeProcess.class);

  private static final Duration DEATH_LIMIT = Duration.ofSeconds(10);

  private final ChildJvm child;
  private final Process process;
  private final ChildProtocolClient connection;
  private @Nullable PausedProcessWatchdog guard;

  private NodeProcess(ChildJvm child, Process process) {
    this(child, process, new ChildProtocolClient(child, process));
  }

  private NodeProcess(ChildJvm child, Process process, ChildProtocolClient connection) {
    this.child = child;
    this.process = process;
    this.connection = connection;
  }

  /**
   * Launches the JVM and returns at once. Commands that are sent before it has booted are executed
   * after that.
   */
  static NodeProcess launch(ChildJvm child) {
    try {
      NodeProcess launched = new NodeProcess(child, child.start());
      launched.connection.begin();
      return launched;
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The JVM of " + child.name() + " could not be launched: " + IoErrorMessage.of(e), e);
    }
  }

  /**
   * Returns this process with only the nodes of one cluster. Killing or pausing it affects all
   * clusters.
   */
  NodeProcess openChannel(ChildJvm cluster) {
    return new NodeProcess(cluster, process, connection.openChannel(cluster));
  }

  void closeChannel() {
    connection.closeChannel();
  }

  public long pid() {
    return process.pid();
  }

  ProcessHandle handle() {
    return process.toHandle();
  }

  /** Adds files that the child deletes when this JVM has ended. */
  void own(List<Path> files) throws IOException {
    for (Path file : files) {
      connection.send("own", file.toString());
    }
  }

  /**
   * Ends all nodes without regard to their data. The child can then host another cluster.
   *
   * @param obsolete the folders that are deleted next, in which the child must leave no open file
   */
  synchronized CompletableFuture<@Nullable Void> reset(List<Path> obsolete) {
    return guard == null
        ? connection.reset(obsolete)
        : CompletableFuture.failedFuture(
            new IllegalStateException(
                "The child JVM is paused, so it can't be reset for another cluster."));
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /**
   * Starts a node. The future completes when it has started: a broker is registered then; a
   * ZooKeeper server listens to clients, but may not be in a quorum yet.
   */
  CompletableFuture<@Nullable Void> start(Kind kind, String nodeId, Path config, Path log) {
    return connection.start(kind.word, nodeId, config, log);
  }

  /**
   * Stops a node gracefully. A broker that can't stop gracefully because ZooKeeper is down is ended
   * within a minute.
   */
  CompletableFuture<@Nullable Void> stop(String nodeId) {
    return connection.stop(nodeId);
  }

  /**
   * Brings a node's data into the state that a graceful stop leaves. The caller ends the process
   * next.
   */
  CompletableFuture<@Nullable Void> flushData(String nodeId) {
    return connection.request("settle", nodeId);
  }

  /**
   * Returns a future that completes when the cluster has a controller, and at least so many brokers
   * are registered.
   */
  public CompletableFuture<@Nullable Void> awaitBrokers(
      String bootstrapServers, int count, Duration timeout) {
    return connection.request(
        "await-brokers",
        bootstrapServers,
        Integer.toString(count),
        Long.toString(timeout.toMillis()));
  }

  /**
   * Changes a setting of all brokers, unless all have this value. The future completes when all of
   * them use it.
   */
  public CompletableFuture<@Nullable Void> configureBrokers(
      String bootstrapServers, PlannedSetting setting, Duration timeout) {
    return connection.request(
        "tell-brokers",
        bootstrapServers,
        Long.toString(timeout.toMillis()),
        setting.key(),
        setting.value().strip());
  }

  /** Returns the reason why the child couldn't adapt Kafka to Windows; empty if there is none. */
  public CompletableFuture<Optional<String>> adaptationFailure() {
    return query("adaptation-failure").thenApply(fields -> fields.stream().findFirst());
  }

  /** Makes the brokers fetch producer ids, so that the first producer doesn't wait for them. */
  public CompletableFuture<@Nullable Void> prefetchProducerIds() {
    return connection.request("prefetch-ids");
  }

  /** Upgrades the features of the cluster to the levels of a new cluster of its version. */
  public CompletableFuture<@Nullable Void> upgradeFeatures(
      String bootstrapServers, Duration timeout) {
    return connection.request(
        "upgrade-features", bootstrapServers, Long.toString(timeout.toMillis()));
  }

  /** Returns all partitions of the cluster, with the brokers that have their replicas. */
  public CompletableFuture<ReplicaList> listReplicas(String bootstrapServers, Duration timeout) {
    return connection
        .query("list-replicas", bootstrapServers, Long.toString(timeout.toMillis()))
        .thenApply(ReplicaList::of);
  }

  /** Returns the names of all topics when the leaders of their partitions respond. */
  public CompletableFuture<List<String>> awaitLeaders(String bootstrapServers, Duration timeout) {
    return connection.query("await-leaders", bootstrapServers, Long.toString(timeout.toMillis()));
  }

  /**
   * Moves the replicas of partitions to the given brokers. The future completes when all replicas
   * are in sync.
   */
  public CompletableFuture<@Nullable Void> placeReplicas(
      String bootstrapServers, List<PartitionReplicas> partitions, Duration timeout) {
    return request("place-replicas", bootstrapServers, timeout, ReplicaList.fields(partitions));
  }

  /** Deletes settings of topics, which are given by the names of the topics. */
  public CompletableFuture<@Nullable Void> deleteTopicSettings(
      String bootstrapServers, Map<String, Set<String>> settings, Duration timeout) {
    List<String> fields = new ArrayList<>();
    settings.forEach((topic, names) -> names.forEach(name -> fields.addAll(List.of(topic, name))));
    return fields.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : request("delete-topic-settings", bootstrapServers, timeout, fields);
  }

  /**
   * Creates the topics of a {@link TopicsFile}, and changes those that exist.
   *
   * @param withReplicas the topics whose specification has a number of replicas
   */
  public CompletableFuture<@Nullable Void> ensureTopics(
      String bootstrapServers, Path topicsFile, List<String> withReplicas, Duration timeout) {
    return request(
        "ensure-topics",
        bootstrapServers,
        timeout,
        Stream.concat(Stream.of(topicsFile.toString()), withReplicas.stream()).toList());
  }

  /** Creates the topics of a {@link TopicsFile}. */
  public CompletableFuture<@Nullable Void> createTopics(
      String bootstrapServers, Path topicsFile, Duration timeout) {
    return connection.request(
        "create-topics",
        bootstrapServers,
        topicsFile.toString(),
        Long.toString(timeout.toMillis()));
  }

  /**
   * Returns a future that completes when each broker in this JVM has the metadata of these brokers
   * and of all these topics.
   */
  public CompletableFuture<@Nullable Void> awaitMetadata(
      List<Integer> brokers, List<String> topics, Duration timeout) {
    return request("await-metadata", ProtocolLine.ids(brokers), timeout, topics);
  }

  private CompletableFuture<@Nullable Void> request(
      String command, String first, Duration timeout, Collection<String> others) {
    return connection.request(
        command,
        Stream.concat(Stream.of(first, Long.toString(timeout.toMillis())), others.stream())
            .toArray(String[]::new));
  }

  /** Returns a future that completes when the child accepts commands, or has ended. */
  CompletableFuture<@Nullable Void> greeting() {
    return connection.greeting();
  }

  /** Sends a request and returns the fields of the response. */
  CompletableFuture<List<String>> query(String command, String... arguments) {
    return connection.query(command, arguments);
  }

  /** Registers running nodes that the warm server has started. */
  void registerRunning(List<NodeDescriptor> nodes) {
    connection.registerRunning(nodes);
  }

  /**
   * Ends the child by a command that has no response, and waits for its end.
   *
   * @param word the command
   */
  void end(String word) {
    connection.expectEnd();
    CompletableFuture<@Nullable Void> unanswered = connection.request(word);
    try {
      if (!process.waitFor(DEATH_LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn(
            "The child JVM of {} was asked to exit, but is still running (request: {})",
            child.name(),
            unanswered);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Refuses to pause a node on a system without signals. */
  public static void requirePausable(String node) {
    if (OperatingSystem.isWindows()) {
      throw new UnsupportedOperationException(
          node
              + " can't be paused, since Windows has no signal that pauses a process.\n  fix: use a network fault: turn on networkFaults in the annotation or the target, and call network(brokerId).cut(), delay(time) or dropResponses()");
    }
  }

  /** Pauses the process with SIGSTOP. Its connections stay open, but it does not respond. */
  public synchronized void pause() {
    requirePausable(child.name());
    if (guard != null) {
      return;
    }
    try {
      guard = child.guard(process);
      signal("STOP");
    } catch (IOException e) {
      endGuard();
      throw new UncheckedIOException(
          "%s cannot be paused (%s). Pausing needs a POSIX system with /bin/sh."
              .formatted(child.name(), e.getMessage()),
          e);
    }
  }

  /** Resumes the process with SIGCONT. */
  public synchronized void resume() {
    if (guard == null) {
      return;
    }
    try {
      signal("CONT");
    } catch (IOException e) {
      throw new UncheckedIOException(child.name() + " cannot be resumed: " + e.getMessage(), e);
    }
    // The watchdog ends last: only it can end a paused process when this JVM ends.
    endGuard();
  }

  private void signal(String signal) throws IOException {
    Process kill =
        new ProcessBuilder(
                "/bin/sh", "-c", "kill -" + signal + " \"$1\"", "slipway", Long.toString(pid()))
            .redirectErrorStream(true)
            .start();
    String output =
        new String(kill.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    try {
      if (kill.waitFor() != 0) {
        throw new IOException("kill -" + signal + " " + pid() + ": " + output);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void endGuard() {
    PausedProcessWatchdog ended = guard;
    if (ended != null) {
      guard = null;
      ended.end();
    }
  }

  /**
   * Kills the process with SIGKILL, which has the effect of a crash. A paused process can be killed
   * too. Its nodes end with it, which is not reported as a failure.
   */
  void kill() {
    connection.expectEnd();
    process.destroyForcibly();
    try {
      if (!process.waitFor(DEATH_LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("{} (process {}) was killed but is still running", child.name(), pid());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    endGuard();
    connection.awaitEnd();
  }

  /** Kills the process. For a graceful end, its nodes have to be stopped before. */
  @Override
  public void close() {
    kill();
  }
}
