package dev.slipway.node;

import dev.slipway.node.internal.line.FailureText;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.temporal.ChronoUnit;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Writes each log record to the log of the node whose thread has created it, and records of other
 * threads to the log of the host. If a record shows that a node is dead, the node is reported as
 * failed.
 */
final class NodeLogHandler extends Handler {

  /** The system property with the level of all logs. If unspecified, it is {@code INFO}. */
  static final String LEVEL_PROPERTY = "slipway.node.log.level";

  private final PrintStream hostLog;

  NodeLogHandler(PrintStream hostLog) {
    this.hostLog = hostLog;
  }

  static void install(PrintStream hostLog) {
    LogManager.getLogManager().reset();
    Logger root = Logger.getLogger("");
    root.setLevel(level(System.getProperty(LEVEL_PROPERTY, "INFO")));
    root.addHandler(new NodeLogHandler(hostLog));
  }

  /** Returns the level of a name of slf4j or java.util.logging. */
  private static Level level(String name) {
    return switch (name) {
      case "ERROR" -> Level.SEVERE;
      case "WARN" -> Level.WARNING;
      case "DEBUG" -> Level.FINE;
      case "TRACE" -> Level.FINEST;
      default -> Level.parse(name);
    };
  }

  @Override
  public void publish(LogRecord logged) {
    String entry = entry(logged);
    NodeThreads threads = NodeThreads.current();
    if (threads != null && logged.getLevel().equals(Level.SEVERE)) {
      Throwable thrown = logged.getThrown();
      threads
          .log()
          .noteError(
              logged.getMessage() + (thrown == null ? "" : " (" + FailureText.of(thrown) + ")"));
    }
    if ((threads == null || !threads.log().write(entry)) && !ClusterThreads.write(entry)) {
      hostLog.print(entry);
    }
    ServerRun node = threads == null ? null : threads.node().orElse(null);
    if (node != null) {
      FatalLogDetector.in(logged)
          .ifPresent(reason -> node.fail(reason, FatalLogDetector.isOutOfMemory(logged)));
      FatalLogDetector.startupFailure(logged).ifPresent(node::setStartupFailure);
    }
  }

  private static String entry(LogRecord logged) {
    StringWriter entry = new StringWriter();
    PrintWriter line = new PrintWriter(entry);
    line.append(logged.getInstant().truncatedTo(ChronoUnit.MILLIS).toString())
        .append(' ')
        .append(logged.getLevel().getName())
        .append(" [")
        .append(Thread.currentThread().getName())
        .append("] ")
        .append(logged.getLoggerName())
        .append(" - ")
        .append(logged.getMessage());
    line.println();
    if (logged.getThrown() != null) {
      logged.getThrown().printStackTrace(line);
    }
    line.flush();
    return entry.toString();
  }

  @Override
  public void flush() {
    hostLog.flush();
  }

  @Override
  public void close() {
    flush();
  }
}
