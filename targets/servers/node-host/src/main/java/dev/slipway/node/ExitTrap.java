package dev.slipway.node;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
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
    if (KafkaRelease.isAtLeast(4, 4)) {
      trap.installByReflection("setExitProcedure", "exit");
      trap.installByReflection("setHaltProcedure", "halt");
    } else {
      Exit.setExitProcedure((status, message) -> trap.exit("exit", status, message));
      Exit.setHaltProcedure((status, message) -> trap.exit("halt", status, message));
    }
    return trap;
  }

  /** Replaces a procedure of the class that Kafka 4.4 has moved. */
  private void installByReflection(String setter, String kind) {
    try {
      Class<?> exit = Class.forName("org.apache.kafka.common.utils.internals.Exit");
      Class<?> procedure = Class.forName(exit.getName() + "$Procedure");
      InvocationHandler handler =
          (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
              return method.invoke(this, arguments);
            }
            exit(kind, (int) arguments[0], (String) arguments[1]);
            return null;
          };
      exit.getMethod(setter, procedure)
          .invoke(
              null,
              Proxy.newProxyInstance(exit.getClassLoader(), new Class<?>[] {procedure}, handler));
    } catch (ReflectiveOperationException e) {
      throw KraftInternals.moved(e);
    }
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
