package dev.slipway.embedded.internal.process;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.thread.DaemonThreads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The client of the protocol between this JVM and a child. It sends requests, and receives
 * responses and events.
 */
final class ChildProtocolClient {

  private static final Logger LOG = Loggers.of(ChildProtocolClient.class);

  private final ChildJvm child;
  private final Process process;
  private final Thread listener;

  /** The fields before each line; empty unless this is a channel of another client. */
  private final List<String> prefix;

  /** The clients of all clusters that share the child, by their prefixes. */
  private final Map<List<String>, ChildProtocolClient> channels;

  private final AtomicLong requests = new AtomicLong();
  private final Map<String, Pending> pending = new ConcurrentHashMap<>();

  /** The log files of the nodes that have been started and not stopped, by node name. */
  private final Map<String, Path> running = new ConcurrentHashMap<>();

  private final CompletableFuture<@Nullable Void> greeting = new CompletableFuture<>();
  private volatile boolean endExpected;
  private volatile @Nullable String end;

  /**
   * A request without a response yet.
   *
   * @param subject the node, or the child JVM, that the request is about
   */
  private record Pending(String subject, Path log, CompletableFuture<List<String>> answer) {}

  ChildProtocolClient(ChildJvm child, Process process) {
    this.child = child;
    this.process = process;
    this.listener = DaemonThreads.create("slipway-" + child.name(), this::listen);
    this.prefix = List.of();
    this.channels = new ConcurrentHashMap<>();
  }

  private ChildProtocolClient(ChildJvm cluster, ChildProtocolClient connection) {
    this.child = cluster;
    this.process = connection.process;
    this.listener = connection.listener;
    this.prefix = List.of("in", Long.toString(connection.requests.incrementAndGet()));
    this.channels = connection.channels;
  }

  /** Returns a client for one of the clusters that share the child. */
  ChildProtocolClient openChannel(ChildJvm cluster) {
    ChildProtocolClient channel = new ChildProtocolClient(cluster, this);
    channels.put(channel.prefix, channel);
    if (end != null) {
      channel.handleProcessEnd();
    }
    return channel;
  }

  /** Stops receiving the lines of this channel, and fails its open requests. */
  void closeChannel() {
    channels.remove(prefix);
    end = "the cluster was closed before the request finished";
    failPending();
  }

  void begin() {
    listener.start();
  }

  /** Returns a future that completes when the child accepts commands, or has ended. */
  CompletableFuture<@Nullable Void> greeting() {
    return greeting;
  }

  /** Registers running nodes that the warm server has started. */
  void registerRunning(List<NodeDescriptor> nodes) {
    nodes.forEach(node -> running.put(node.name(), node.log()));
  }

  CompletableFuture<@Nullable Void> start(String kind, String nodeId, Path config, Path log) {
    // The callback is attached before the request is sent, since events may follow directly after
    // the response.
    CompletableFuture<List<String>> answer = new CompletableFuture<>();
    CompletableFuture<@Nullable Void> started = answer.thenRun(() -> running.put(nodeId, log));
    request(
        new Pending(nodeId, log, answer), "start", kind, nodeId, config.toString(), log.toString());
    return started;
  }

  CompletableFuture<@Nullable Void> stop(String nodeId) {
    CompletableFuture<List<String>> answer = new CompletableFuture<>();
    CompletableFuture<@Nullable Void> stopped = answer.thenRun(() -> running.remove(nodeId));
    Path log = running.getOrDefault(nodeId, child.hostLog());
    request(new Pending(nodeId, log, answer), "stop", nodeId);
    return stopped;
  }

  /**
   * Ends all nodes. It fails if a request is still running, since that could reach the next
   * cluster.
   */
  CompletableFuture<@Nullable Void> reset(List<Path> obsolete) {
    int unanswered = pending.size();
    return request("reset", obsolete.stream().map(Path::toString).toArray(String[]::new))
        .thenRun(() -> {
          running.clear();
          if (unanswered > 0) {
            throw new IllegalStateException(
                "The child JVM can't host another cluster, because it has not answered "
                    + Quantities.count(unanswered, "request"));
          }
        });
  }

  CompletableFuture<@Nullable Void> request(String command, String... arguments) {
    return query(command, arguments).thenApply(done -> null);
  }

  /** Sends a request and returns the fields of the response. */
  CompletableFuture<List<String>> query(String command, String... arguments) {
    CompletableFuture<List<String>> answer = new CompletableFuture<>();
    request(new Pending(child.name(), child.hostLog(), answer), command, arguments);
    return answer;
  }

  private void request(Pending request, String command, String... arguments) {
    String number = Long.toString(requests.incrementAndGet());
    pending.put(number, request);
    try {
      send(Stream.concat(Stream.of(command, number), Stream.of(arguments)).toArray(String[]::new));
    } catch (IOException childHasEnded) {
      // The listener thread detects the end too, and gets the exit code.
    }
    if (end != null) {
      failPending();
    }
  }

  void send(String... fields) throws IOException {
    ProtocolLine.send(
        process, Stream.concat(prefix.stream(), Stream.of(fields)).toArray(String[]::new));
  }

  private void listen() {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        readOrReport(line);
      }
    } catch (IOException closed) {
      // A broken connection is handled in the same way as its end.
    }
    handleProcessEnd();
    channels.values().forEach(ChildProtocolClient::handleProcessEnd);
  }

  /**
   * Handles a line of the child. Lines that are not part of the protocol are logged and ignored,
   * since native libraries may print to standard output.
   */
  private void readOrReport(String line) {
    try {
      readResponses(ProtocolLine.fields(line));
    } catch (IllegalArgumentException | IndexOutOfBoundsException notOfTheProtocol) {
      LOG.warn("Ignoring unexpected output of the child JVM of {}: {}", child.name(), line);
    }
  }

  private void readResponses(List<String> event) {
    switch (event.get(0)) {
      case "in" ->
          Optional.ofNullable(channels.get(event.subList(0, 2)))
              .ifPresent(channel -> channel.readResponses(event.subList(2, event.size())));
      case "hello" -> greeting.complete(null);
      case "done" -> handleResponse(event, null);
      case "error" -> handleResponse(event, event.get(2));
      case "failed" -> {
        String nodeId = event.get(1);
        Path log = running.remove(nodeId);
        boolean isOutOfMemory = Boolean.parseBoolean(event.get(3));
        String reason = isOutOfMemory ? OutOfMemory.withFix(event.get(2)) : event.get(2);
        report(new NodeFailure(nodeId, reason, log == null ? child.hostLog() : log, isOutOfMemory));
      }
      default ->
          LOG.warn(
              "Ignoring an unknown event from the child JVM of {}: {}",
              child.name(),
              String.join(" ", event));
    }
  }

  private void handleResponse(List<String> event, @Nullable String error) {
    String number = event.get(1);
    Pending request = pending.remove(number);
    if (request == null) {
      LOG.warn(
          "Ignoring a response of the child JVM of {} to the unknown request {}",
          child.name(),
          number);
    } else if (error == null) {
      request.answer().complete(event.subList(2, event.size()));
    } else {
      request
          .answer()
          .completeExceptionally(new NodeFailure(request.subject(), error, request.log()));
    }
  }

  private void handleProcessEnd() {
    int code;
    try {
      code = process.waitFor();
    } catch (InterruptedException e) {
      code = -1;
    }
    if (!endExpected) {
      child.noteUnexpectedEnd();
    }
    Optional<String> outOfMemory =
        endExpected ? Optional.empty() : OutOfMemory.ofEnded(child, code);
    String reason =
        endExpected
            ? "its JVM was ended"
            : outOfMemory.isPresent() ? outOfMemory.get() : unexpectedEnd(code);
    end = reason;
    greeting.complete(null);
    failPending();
    boolean hadNodes = !running.isEmpty();
    if (!endExpected) {
      running.forEach(
          (nodeId, log) -> report(new NodeFailure(nodeId, reason, log, outOfMemory.isPresent())));
      if (child.isDetached() ? hadNodes : !prefix.isEmpty() || channels.isEmpty()) {
        LOG.warn("{}: {}", child.name(), end);
      }
    }
    running.clear();
  }

  private String unexpectedEnd(int code) {
    String exit = child.unexpectedExit(process, code);
    List<String> lines = Files.exists(child.jvmLog()) ? LogTail.of(child.jvmLog()) : List.of();
    return lines.isEmpty()
        ? exit
        : "%s; last lines of %s: %s"
            .formatted(
                exit,
                child.jvmLog(),
                String.join(" | ", lines.subList(Math.max(0, lines.size() - 3), lines.size())));
  }

  private void failPending() {
    String reason = String.valueOf(end);
    pending.forEach((number, request) -> {
      if (pending.remove(number, request)) {
        request
            .answer()
            .completeExceptionally(new NodeFailure(request.subject(), reason, request.log()));
      }
    });
  }

  private void report(NodeFailure failure) {
    try {
      child.onFailure().accept(failure);
    } catch (RuntimeException e) {
      LOG.warn(
          "A node in the child JVM of {} has failed, and reporting that failure threw an exception",
          child.name(),
          e);
    }
  }

  void expectEnd() {
    endExpected = true;
    channels.values().forEach(channel -> channel.endExpected = true);
  }

  /** Waits until the end of the process has been handled. */
  void awaitEnd() {
    if (Thread.currentThread() == listener) {
      return;
    }
    try {
      listener.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
