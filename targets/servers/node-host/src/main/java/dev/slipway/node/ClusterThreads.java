package dev.slipway.node;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.node.internal.line.EventWriter;
import dev.slipway.node.internal.line.FailureText;
import dev.slipway.node.internal.line.Request;
import dev.slipway.node.internal.warm.Contacts;
import dev.slipway.node.internal.warm.ServedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * A cluster in the warm server, as the group of the threads that work for it. Their messages go to
 * its log, so that no other run sees them.
 */
final class ClusterThreads extends ThreadGroup implements ServedCluster {
  /** The time for the open requests of a run that has ended. */
  private static final Duration REQUEST_LIMIT = Duration.ofSeconds(5);

  private static final Duration END_LIMIT = Duration.ofSeconds(60);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(5);

  private final NodeLog log;
  private final HostedClusters.Cluster cluster;
  private final NodeHost host;

  ClusterThreads(HostJvm jvm, Path logFile) {
    super("cluster");
    this.log = new NodeLog(logFile);
    this.cluster = jvm.clusters().add(logFile.toString());
    this.host = new NodeHost(jvm, cluster);
  }

  /** Writes an entry to the log of the calling thread's cluster. Returns false if there is none. */
  static boolean write(String entry) {
    ThreadGroup group = Thread.currentThread().getThreadGroup();
    while (group != null && !(group instanceof ClusterThreads)) {
      group = group.getParent();
    }
    return group != null && ((ClusterThreads) group).log.write(entry);
  }

  @Override
  public void carryOut(Request request) {
    CompletableFuture.runAsync(
            () -> host.carryOut(request), task -> new Thread(this, task, "command").start())
        .join();
  }

  @Override
  public void reportTo(EventWriter run) {
    cluster.broadcaster().join(run);
  }

  @Override
  public Optional<Contacts> contacts() {
    Optional<Contacts> all = Optional.of(new Contacts(cluster.connections().get(), 0));
    for (ServerRun node : cluster.nodes().values()) {
      Optional<Contacts> own = node.isRunning() ? node.server().contacts() : Optional.empty();
      all = all.flatMap(sum -> own.map(sum::plus));
    }
    return all;
  }

  @Override
  public boolean end(List<String> obsoleteFolders) {
    log.discard();
    FutureTask<Boolean> ended = new FutureTask<>(() -> endNodesAndRequests(obsoleteFolders));
    new Thread(this, ended, "end-cluster").start();
    try {
      return Deadline.adaptive(END_LIMIT).await(ended);
    } catch (ExecutionException | TimeoutException e) {
      System.err.println("The warm server accepts no further run: " + FailureText.of(e));
      return false;
    } finally {
      // Up to JDK 18, the parent of this group keeps it.
      cluster.broadcaster().clear();
    }
  }

  /** Returns false if a request goes on, which could reach the next cluster on these ports. */
  private boolean endNodesAndRequests(List<String> obsoleteFolders)
      throws InterruptedException, ExecutionException, IOException {
    // A node that is interrupted in its start may not stop cleanly.
    Deadline.adaptive(REQUEST_LIMIT)
        .until(
            CHECK_INTERVAL,
            () ->
                requests().isEmpty()
                    || cluster.nodes().values().stream().anyMatch(ServerRun::hasFailed));
    requests().forEach(Thread::interrupt);
    host.reset(obsoleteFolders);
    return Deadline.adaptive(REQUEST_LIMIT).until(CHECK_INTERVAL, () -> requests().isEmpty());
  }

  private List<Thread> requests() {
    Thread[] threads = new Thread[2 * activeCount()];
    return Stream.of(threads)
        .limit(enumerate(threads, false))
        .filter(thread -> thread.getName().startsWith(NodeHost.REQUEST_THREAD))
        .toList();
  }
}
