package dev.slipway.embedded.internal.process;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.embedded.internal.folder.ClusterDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A connection to the warm server, with at most one cluster. The server ends the cluster and
 * deletes its folder when the connection ends, also if this JVM is killed.
 *
 * <p>Requests fail with a {@link NotReadyException}.
 */
public final class WarmServerClient implements SharedHost, AutoCloseable {
  private static final Logger LOG = Loggers.of(WarmServerClient.class);

  /** The time limit for a response that needs no work. A paused server accepts connections too. */
  private static final Duration RESPONSE_LIMIT = Duration.ofSeconds(5);

  private static final Duration END_LIMIT = Duration.ofSeconds(30);

  private final Connection connection;
  private final NodeProcess process;
  private List<Integer> address = List.of();
  private List<Path> folder = List.of();

  /**
   * A running cluster that the server has started.
   *
   * @param summary the texts of {@link #remember}, with its folder and its ports
   */
  public record Taken(Path folder, List<Integer> ports, List<String> summary) {}

  private WarmServerClient(Connection connection) {
    this.connection = connection;
    this.process = NodeProcess.launch(connection);
  }

  /**
   * Connects to a server.
   *
   * @param name the name of the cluster in threads, logs and messages
   * @return empty if no server listens there
   */
  public static Optional<WarmServerClient> connect(Path socket, String name) {
    try {
      return Optional.of(
          new WarmServerClient(new Connection(name, socket, SocketProcess.connect(socket))));
    } catch (IOException notListening) {
      return Optional.empty();
    }
  }

  /**
   * Keeps the server running until this connection ends.
   *
   * @param key the same text for equal clusters
   * @param idleTimeout the time for which the server waits for the next run
   * @param isReused whether the cluster keeps its address
   */
  public void enter(String key, Duration idleTimeout, boolean isReused) {
    await(process.greeting(), Deadline.adaptive(RESPONSE_LIMIT));
    List<String> fields =
        ask(END_LIMIT, "enter", key, idleTimeout.toString(), isReused ? connection.name : "");
    connection.jvmLog = WarmServerProcess.log(Path.of(fields.get(0)));
    address = ports(fields.get(1));
  }

  private static List<Integer> ports(String text) {
    List<Integer> ports = new ArrayList<>();
    for (String port : text.split(",", -1)) {
      if (!port.isEmpty()) {
        ports.add(Integer.valueOf(port));
      }
    }
    return ports;
  }

  /** Returns the ports of the reused cluster's last run; empty if this run needs new ones. */
  public List<Integer> address() {
    return address;
  }

  /** Returns a new cluster; empty if the server can't start one by itself. */
  public Optional<Taken> take(Deadline limit) {
    List<String> fields = await(process.query("take"), limit);
    return fields.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Taken(
                Path.of(fields.get(0)), ports(fields.get(1)), fields.subList(2, fields.size())));
  }

  /** Makes the server reserve the ports of a reused cluster, before its first node starts. */
  public void hold(Path cluster, List<Integer> ports) {
    ask(END_LIMIT, "hold", cluster.toString(), ProtocolLine.ids(ports));
  }

  /** Reserves memory for a cluster. Returns false if the server lacks it. */
  public boolean admit(long heapBytes) {
    return Boolean.parseBoolean(ask(END_LIMIT, "admit", Long.toString(heapBytes)).get(0));
  }

  /** Adds a cluster whose nodes this JVM starts next. */
  public void open(ClusterDirectory cluster) {
    List<String> arguments = new ArrayList<>();
    arguments.add(ChildLaunch.hostLog(cluster.path(), connection.name).toString());
    arguments.add(ClusterDirectory.HOST_LOCK);
    cluster.owned().forEach(file -> arguments.add(file.toString()));
    ask(END_LIMIT, "open", arguments.toArray(String[]::new));
    cluster.keepUntilExit();
  }

  /**
   * Describes the cluster of this connection.
   *
   * @param running the nodes that the server has started
   * @param maxHeap returns the server's {@code -Xmx}, if a message needs it
   * @param onFailure the callback for nodes that end unexpectedly, called on a thread that must not
   *     be blocked
   */
  public void watch(
      Path cluster,
      List<NodeDescriptor> running,
      Supplier<String> maxHeap,
      Consumer<NodeFailure> onFailure) {
    folder = List.of(cluster);
    connection.hostLog = ChildLaunch.hostLog(cluster, connection.name);
    connection.maxHeap = maxHeap;
    connection.failures.onFailure(onFailure);
    process.registerRunning(running);
  }

  /**
   * Makes the server keep the start so far, by which it starts equal clusters.
   *
   * @param summary texts that {@link #take} returns with such a cluster
   */
  public void remember(List<Integer> ports, List<String> summary) {
    List<String> arguments = new ArrayList<>();

    arguments.add(ProtocolLine.ids(ports));
    arguments.addAll(summary);
    awaitQuietly(process.query("remember", arguments.toArray(String[]::new)));
  }

  /** Gives up the address of the reused cluster. */
  public void forget() {
    awaitQuietly(process.query("forget"));
  }

  /**
   * Returns the server's process id and its memory in bytes; then name, start, number of runs and
   * folder of the server, and of each reused cluster.
   */
  public List<String> report() {
    return ask(RESPONSE_LIMIT, "report");
  }

  /** Ends the server with the clusters of all runs, and waits for its end. */
  public void endServer() {
    process.end("end");
  }

  @Override
  public NodeProcess process() {
    return process;
  }

  @Override
  public boolean reserve() {
    return false;
  }

  @Override
  public void release() {
    // The request also fails if the server has ended, and the nodes with it.
    await(process.reset(List.of()).exceptionally(ended -> null), Deadline.adaptive(END_LIMIT));
  }

  @Override
  public void discard() {
    awaitQuietly(process.reset(folder));
  }

  @Override
  public void abandon() {
    awaitQuietly(process.reset(List.of()));
  }

  /** Checks whether the connection has ended by itself. */
  public boolean isLost() {
    return connection.isLost;
  }

  /** Waits until the server has freed the cluster's address and memory, and disconnects. */
  public void leave() {
    awaitQuietly(process.query("leave"));
    close();
  }

  /** Disconnects at once. */
  @Override
  public void close() {
    process.close();
  }

  private List<String> ask(Duration limit, String command, String... arguments) {
    return await(process.query(command, arguments), Deadline.adaptive(limit));
  }

  private static <T extends @Nullable Object> T await(
      CompletableFuture<T> response, Deadline limit) {
    ChildResponse.await("request to the warm server", response, limit);
    return response.join();
  }

  /** Waits also in an interrupted thread, and ignores a failure. */
  private void awaitQuietly(CompletableFuture<?> response) {
    boolean wasInterrupted = Thread.interrupted();
    try {
      Deadline.adaptive(END_LIMIT).await(response);
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("A request to the warm server failed for cluster '{}'", connection.name, e);
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** The server as the JVM of one cluster. */
  private static final class Connection implements ChildJvm {
    private final String name;
    private final SocketProcess socket;
    private final EarlyFailures failures = new EarlyFailures();
    private volatile boolean isLost;
    private volatile Path hostLog;
    private volatile Path jvmLog;
    private volatile @Nullable Supplier<String> maxHeap;

    Connection(String name, Path path, SocketProcess socket) {
      this.name = name;
      this.socket = socket;
      this.hostLog = path;
      this.jvmLog = path;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public Path hostLog() {
      return hostLog;
    }

    @Override
    public Path jvmLog() {
      return jvmLog;
    }

    @Override
    public String maxHeap() {
      Supplier<String> known = maxHeap;
      return known == null ? "0" : known.get();
    }

    @Override
    public Consumer<NodeFailure> onFailure() {
      return failures;
    }

    @Override
    public Process start() {
      return socket;
    }

    @Override
    public boolean isDetached() {
      return true;
    }

    @Override
    public void noteUnexpectedEnd() {
      isLost = true;
    }

    @Override
    public PausedProcessWatchdog guard(Process process) {
      throw new IllegalStateException(
          "The warm server can't be paused, since other runs use it. This is a bug in Slipway.");
    }

    @Override
    public String unexpectedExit(Process process, int code) {
      return "the warm server has ended";
    }
  }

  /** Passes failures on, also those that come before their receiver is known. */
  private static final class EarlyFailures implements Consumer<NodeFailure> {
    private final CompletableFuture<Consumer<NodeFailure>> receiver = new CompletableFuture<>();

    void onFailure(Consumer<NodeFailure> known) {
      receiver.complete(known);
    }

    @Override
    public void accept(NodeFailure failure) {
      Future<?> unused = receiver.thenAccept(known -> known.accept(failure));
    }
  }
}
