package dev.slipway.node;

import dev.slipway.node.internal.line.FailureText;
import java.util.List;
import java.util.Optional;
import java.util.logging.LogRecord;
import org.jspecify.annotations.Nullable;

/**
 * Detects by log messages that a server is dead although its process continues. Servers catch and
 * log exceptions that end one of their threads, and the work of that thread is then not done.
 */
final class FatalLogDetector {
  // org.apache.kafka.server.util.ShutdownableThread, at its end.
  private static final String THREAD_OF_KAFKA = "Error due to";
  // org.apache.kafka.common.utils.KafkaThread.
  private static final String UNCAUGHT_IN_KAFKA = "Uncaught exception in thread";
  // org.apache.zookeeper.server.ZooKeeperCriticalThread.
  private static final String THREAD_OF_ZOOKEEPER = "Severe unrecoverable error, from thread";

  /**
   * The threads of ZooKeeper that write to the leader. They fail if the leader is lost during a
   * write, and the server replaces them after the next election.
   */
  private static final List<String> WRITERS_TO_LEADER =
      List.of("FollowerRequestProcessor:", "ObserverRequestProcessor:", "LearnerSender:");

  // kafka.server.BrokerServer and ControllerServer.
  private static final List<String> KRAFT_STARTUP =
      List.of("Fatal error during broker startup", "Fatal error during controller startup");

  private FatalLogDetector() {}

  /** Returns the reason why a KRaft node could not start; empty for other records. */
  static Optional<String> startupFailure(LogRecord logged) {
    String message = String.valueOf(logged.getMessage());
    return Optional.ofNullable(logged.getThrown())
        .filter(thrown -> KRAFT_STARTUP.stream().anyMatch(message::contains))
        .map(FailureText::of);
  }

  /**
   * Returns the reason why the node that has logged this record is dead; empty if the record does
   * not show that.
   */
  static Optional<String> in(LogRecord logged) {
    Throwable thrown = logged.getThrown();
    if (thrown == null || thrown instanceof ExitTrap.NodeExit) {
      return Optional.empty();
    }
    OutOfMemoryError outOfMemory = outOfMemory(thrown);
    if (outOfMemory != null) {
      return Optional.of("ran out of memory: " + outOfMemory.getMessage());
    }
    String message = String.valueOf(logged.getMessage());
    boolean threadEnded =
        message.endsWith(THREAD_OF_KAFKA)
            || message.startsWith(UNCAUGHT_IN_KAFKA)
            || (message.startsWith(THREAD_OF_ZOOKEEPER)
                && WRITERS_TO_LEADER.stream().noneMatch(message::contains));
    return threadEnded
        ? Optional.of(
            "its thread %s failed: %s"
                .formatted(Thread.currentThread().getName(), FailureText.of(thrown)))
        : Optional.empty();
  }

  /** Checks whether the exception of a record has a lack of memory among its causes. */
  static boolean isOutOfMemory(LogRecord logged) {
    return logged.getThrown() != null && outOfMemory(logged.getThrown()) != null;
  }

  private static @Nullable OutOfMemoryError outOfMemory(Throwable thrown) {
    // The causes can form a cycle.
    Throwable cause = thrown;
    for (int depth = 0; cause != null && depth < 20; depth++) {
      if (cause instanceof OutOfMemoryError error) {
        return error;
      }
      cause = cause.getCause();
    }
    return null;
  }
}
