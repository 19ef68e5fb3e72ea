package dev.slipway.node;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Removes a cluster from this JVM, so that the JVM can host the next one. */
final class HostReset {
  /** The share of the heap that may stay in use. The next cluster needs the rest. */
  private static final double MOST_HEAP = 0.25;

  private final Map<Object, Object> properties = Map.copyOf(System.getProperties());

  /**
   * Ends the nodes, removes them from the collection, and removes their static state.
   *
   * @throws IllegalStateException if a node has failed, since it may have left anything, or if the
   *     heap stays full
   */
  void run(Collection<ServerRun> nodes) throws InterruptedException, ExecutionException {
    end(nodes);
    nodes.clear();
    // ZooKeeper turns its settings into system properties.
    System.getProperties().keySet().retainAll(properties.keySet());
    System.getProperties().putAll(properties);
    requireFreeHeap();
  }

  private static void end(Collection<ServerRun> nodes)
      throws InterruptedException, ExecutionException {
    for (ServerRun node : nodes) {
      if (node.hasFailed()) {
        throw new IllegalStateException(node.id() + " has failed");
      }
    }
    Logger root = Logger.getLogger("");
    Level level = root.getLevel();
    root.setLevel(Level.OFF);
    for (Future<?> ended : nodes.stream().map(ServerRun::discard).toList()) {
      ended.get();
    }
    root.setLevel(level);
  }

  /** Collects garbage only if the heap seems to be full, since the next cluster waits for it. */
  private static void requireFreeHeap() {
    long most = (long) (MOST_HEAP * Runtime.getRuntime().maxMemory());
    if (usedHeap() > most) {
      System.gc();
      long used = usedHeap();
      if (used > most) {
        throw new IllegalStateException(
            "heap without nodes: %d MiB (expected: at most %d MiB)"
                .formatted(used >> 20, most >> 20));
      }
    }
  }

  private static long usedHeap() {
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
