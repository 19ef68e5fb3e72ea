package dev.slipway.node.internal.warm;

import dev.slipway.core.internal.time.Deadline;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Accepts the connections of runs, and ends this JVM when it is no longer needed. */
public final class WarmServer {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  /** The memory above which a server without runs ends. */
  private static final long MAX_IDLE_BYTES = 768L << 20;

  private final Terms terms;
  private final SocketFile socket;
  private final ServedCluster.Factory factory;
  private final WarmClusters clusters;
  private final Consumer<List<Path>> deleteAtExit;
  private final Instant since = Instant.now();
  private final List<FileChannel> locks = new ArrayList<>();

  /**
   * The settings of the server.
   *
   * @param folder the server's own folder; the server ends if it is deleted
   * @param build the id of the process with which the server ends, if any
   * @param locks the files to lock. While they are locked, no run deletes their folders
   */
  public record Terms(Path socket, Path folder, OptionalLong build, List<Path> locks) {}

  /**
   * Locks the files and binds the socket. Connections wait until {@link #run}.
   *
   * @param deleteAtExit deletes the server's own files and the given ones, just before the exit
   */
  public WarmServer(Terms terms, ServedCluster.Factory factory, Consumer<List<Path>> deleteAtExit)
      throws IOException {
    this.terms = terms;
    this.factory = factory;
    this.clusters = new WarmClusters(factory);
    this.deleteAtExit = deleteAtExit;
    for (Path file : terms.locks()) {
      FileChannel channel =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      locks.add(channel);
      channel.lock();
    }
    this.socket = new SocketFile(terms.socket());
  }

  /** Serves runs, and doesn't return. */
  public void run() {
    try {
      Runtime.getRuntime().addShutdownHook(new Thread(this::end, "warm-server-end"));
      new Thread(this::receive, "warm-server").start();
      List<ProcessHandle> build =
          terms.build().stream().mapToObj(ProcessHandle::of).flatMap(Optional::stream).toList();
      while (Deadline.delay(CHECK_INTERVAL)) {
        check(terms.build().isPresent() && build.stream().noneMatch(ProcessHandle::isAlive));
      }
    } finally {
      end();
    }
  }

  private void receive() {
    try {
      while (true) {
        SocketChannel channel = socket.accept();
        new Thread(
                new ClientConnection(channel, new Session(this, clusters, factory))::listen, "run")
            .start();
      }
    } catch (IOException closed) {
      retire();
    }
  }

  private void check(boolean hasBuildEnded) {
    if (clusters.isRetired() || !socket.isOwn() || Files.notExists(terms.folder())) {
      retire();
    }
    synchronized (clusters) {
      if (clusters.runs() == 0
          && (hasBuildEnded
              || clusters.isRetired()
              || clusters.isUnwanted()
              || Memory.isShort()
              || Memory.resident() > MAX_IDLE_BYTES)) {
        end();
      }
    }
    clusters.prepare();
  }

  /** Makes later runs launch another server. This one ends after its last run. */
  void retire() {
    clusters.retire();
    socket.close();
  }

  Path folder() {
    return terms.folder();
  }

  List<String> report() {
    List<String> fields = new ArrayList<>();
    fields.add(Long.toString(ProcessHandle.current().pid()));
    fields.add(Long.toString(Memory.resident()));
    fields.addAll(
        List.of(
            "warm server",
            since.toString(),
            Integer.toString(clusters.runs()),
            folder().toString()));
    fields.addAll(clusters.reportAddresses());
    return fields;
  }

  /** Ends this JVM with all clusters. Runs delete the folders of their clusters themselves. */
  void end() {
    synchronized (clusters) {
      try {
        socket.close();
        deleteAtExit.accept(clusters.waitingFiles());
      } finally {
        Runtime.getRuntime().halt(0);
      }
    }
  }
}
