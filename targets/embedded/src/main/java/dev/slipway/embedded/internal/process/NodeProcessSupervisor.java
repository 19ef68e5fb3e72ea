package dev.slipway.embedded.internal.process;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A child JVM and the nodes that it hosts. The JVM is launched again when it is needed after it has
 * ended.
 */
public final class NodeProcessSupervisor implements AutoCloseable {
  private final Supplier<ChildLaunch> child;
  private final List<String> nodes;
  private @Nullable NodeProcess process;
  private @Nullable SharedHost warm;
  private boolean closed;

  /**
   * Creates the supervisor without a process.
   *
   * @param child returns the launch of the JVM, which a cluster of the warm server rarely needs
   */
  public NodeProcessSupervisor(List<String> nodes, Supplier<ChildLaunch> child) {
    this.nodes = List.copyOf(nodes);
    this.child = child;
  }

  public List<String> nodes() {
    return nodes;
  }

  /**
   * Takes a JVM that has hosted an earlier cluster, or launches one that can host later ones.
   *
   * @param staticSettings the settings that servers read only once in a JVM
   * @param isShared whether other clusters may run in the JVM at the same time
   */
  public synchronized void startWarm(Map<String, String> staticSettings, boolean isShared) {
    WarmJvm.host(child.get(), nodes.size(), staticSettings, isShared).ifPresent(this::runIn);
  }

  /** Uses the warm server for the nodes. */
  public void startIn(WarmServerClient server) {
    runIn(server);
  }

  private synchronized void runIn(SharedHost host) {
    warm = host;
    process = host.process();
  }

  /** Launches the process unless it runs, and returns it. */
  public synchronized NodeProcess ensureRunning() {
    if (closed) {
      throw new IllegalStateException(
          "The JVM of "
              + child.get().name()
              + " can't be used, because its deployment is closed.\n  fix: deploy the cluster again");
    }
    NodeProcess living = process;
    if (living == null || !living.isAlive()) {
      living = NodeProcess.launch(child.get());
      process = living;
    }
    return living;
  }

  /** Checks whether the process has been launched and has not ended. */
  public synchronized boolean isAlive() {
    return process != null && process.isAlive();
  }

  public CompletableFuture<@Nullable Void> start(NodeDescriptor node) {
    return ensureRunning().start(node.kind(), node.name(), node.config(), node.log());
  }

  /** Stops a node. The future is complete at once if the process does not run. */
  public CompletableFuture<@Nullable Void> stop(String node) {
    return requestIfAlive(living -> living.stop(node));
  }

  /** Brings a node's data into the state that a graceful stop leaves, before {@link #close()}. */
  public CompletableFuture<@Nullable Void> flushData(String node) {
    return requestIfAlive(living -> living.flushData(node));
  }

  private CompletableFuture<@Nullable Void> requestIfAlive(
      Function<NodeProcess, CompletableFuture<@Nullable Void>> request) {
    NodeProcess living;
    synchronized (this) {
      living = process;
    }
    return living == null || !living.isAlive()
        ? CompletableFuture.completedFuture(null)
        : request.apply(living);
  }

  /**
   * Ensures that a signal to the process reaches no other cluster.
   *
   * @return true if the nodes had to end for that; their next start launches a JVM
   */
  public boolean leaveOtherClusters() {
    SharedHost hosted;
    synchronized (this) {
      hosted = warm;
      if (hosted == null || !hosted.process().equals(process) || hosted.reserve()) {
        return false;
      }
      warm = null;
      process = null;
    }
    hosted.release();
    return true;
  }

  /** Kills the process with all its nodes. */
  public void kill() {
    NodeProcess living;
    synchronized (this) {
      living = process;
    }
    if (living != null) {
      living.kill();
    }
  }

  /** Ends the nodes without regard to their data. A JVM that can host later clusters goes on. */
  public void release() {
    end(SharedHost::discard);
  }

  @Override
  public void close() {
    end(SharedHost::abandon);
  }

  private void end(Consumer<SharedHost> ending) {
    SharedHost hosted;
    synchronized (this) {
      closed = true;
      hosted = warm;
      warm = null;
      if (hosted != null && hosted.process().equals(process)) {
        process = null;
      }
    }
    kill();
    if (hosted != null) {
      ending.accept(hosted);
    }
  }
}
