package dev.slipway.node;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Removes a cluster from this JVM, so that the JVM can host the next one. */
final class HostReset {
  private final Map<Object, Object> properties = Map.copyOf(System.getProperties());

  /**
   * Ends the nodes, and removes their static state.
   *
   * @throws IllegalStateException if a node has failed, since it may have left anything
   */
  void run(Collection<ServerRun> nodes) throws InterruptedException, ExecutionException {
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
    // ZooKeeper turns its settings into system properties.
    System.getProperties().keySet().retainAll(properties.keySet());
    System.getProperties().putAll(properties);
  }
}
