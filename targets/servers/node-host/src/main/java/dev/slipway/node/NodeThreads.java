package dev.slipway.node;

import dev.slipway.node.internal.line.FailureText;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The threads of one node. A new thread belongs to the group of the thread that creates it. So the
 * group identifies the node to which a log message or an exit call belongs, although all nodes
 * share a JVM.
 */
final class NodeThreads extends ThreadGroup {

  private final NodeLog log;
  private final LogLevels levels;
  private final SharedLoggers loggers;
  private volatile @Nullable ServerRun node;

  NodeThreads(ServerRun node, NodeLog log, LogLevels levels, SharedLoggers loggers) {
    super(node.id());
    this.node = node;
    this.log = log;
    this.levels = levels;
    this.loggers = loggers;
    loggers.add(levels);
  }

  /** Returns the group of the calling thread, or null if the thread belongs to no node. */
  static @Nullable NodeThreads current() {
    ThreadGroup group = Thread.currentThread().getThreadGroup();
    while (group != null && !(group instanceof NodeThreads)) {
      group = group.getParent();
    }
    return (NodeThreads) group;
  }

  /** Returns the node; empty once it has been released. */
  Optional<ServerRun> node() {
    return Optional.ofNullable(node);
  }

  /**
   * Drops the reference to a node that has ended. The group outlives the node: up to JDK 18 its
   * parent keeps it, and so does each static thread that the node was the first to start.
   */
  synchronized void release() {
    if (node != null) {
      node = null;
      loggers.remove(levels);
    }
  }

  LogLevels levels() {
    return levels;
  }

  NodeLog log() {
    return log;
  }

  @Override
  public void uncaughtException(Thread thread, Throwable failure) {
    if (!(failure instanceof ExitTrap.NodeExit)) {
      LoggerFactory.getLogger(NodeThreads.class)
          .error(
              "Thread {} of node {} ended with an uncaught exception",
              thread.getName(),
              getName(),
              failure);
      String reason =
          "its thread %s failed: %s".formatted(thread.getName(), FailureText.of(failure));
      node().ifPresent(running -> running.fail(reason));
    }
  }
}
