package dev.slipway.node;

import java.util.Collection;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Exit;
import org.jspecify.annotations.Nullable;

/**
 * Handles the calls by which a node would end the JVM: only that node is reported as failed, and
 * the others in the same JVM continue.
 */
final class ExitTrap {

  private final Supplier<Collection<ServerRun>> hosted;

  private ExitTrap(Supplier<Collection<ServerRun>> hosted) {
    this.hosted = hosted;
  }

  /**
   * Replaces the exit and halt procedures of Kafka. ZooKeeper servers call {@link #exit(int)}
   * instead.
   */
  static ExitTrap install(Supplier<Collection<ServerRun>> hosted) {
    ExitTrap trap = new ExitTrap(hosted);
    Exit.setExitProcedure((status, message) -> trap.exit("exit", status, message));
    Exit.setHaltProcedure((status, message) -> trap.exit("halt", status, message));
    return trap;
  }

  void exit(int status) {
    exit("exit", status, null);
  }

  private void exit(String kind, int status, @Nullable String message) {
    String reason =
        "tried to end its JVM (%s status %d%s)"
            .formatted(kind, status, message == null ? "" : ": " + message);
    NodeThreads threads = NodeThreads.current();
    // If the thread belongs to no node, the failed node is unknown, and all nodes are reported as
    // failed.
    Collection<ServerRun> failing =
        threads == null ? hosted.get() : threads.node().stream().toList();
    failing.forEach(node -> node.failAfterLastError(reason));
    throw new NodeExit(reason);
  }

  /**
   * Thrown in a thread that tries to end the JVM, since its code does not expect to continue after
   * that.
   */
  static final class NodeExit extends RuntimeException {
    NodeExit(String reason) {
      super(reason);
    }
  }
}
