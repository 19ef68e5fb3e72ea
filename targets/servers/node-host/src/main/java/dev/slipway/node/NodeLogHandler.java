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

  private final PrintStream hostLog;

  NodeLogHandler(PrintStream hostLog) {
    this.hostLog = hostLog;
  }

  static void install(PrintStream hostLog) {
    LogManager.getLogManager().reset();
    Logger root = Logger.getLogger("");
    root.setLevel(Level.INFO);
    root.addHandler(new NodeLogHandler(hostLog));
  }

  @Override
  public void publish(LogRecord logged) {
    NodeThreads threads = NodeThreads.current();
    if (threads != null && logged.getLevel().equals(Level.SEVERE)) {
      Throwable thrown = logged.getThrown();
      threads
          .log()
          .noteError(
              logged.getMessage() + (thrown == null ? "" : " (" + FailureText.of(thrown) + ")"));
    }
    LogLevels levels = threads == null ? LogLevels.DEFAULT : threads.levels();
    Level least = levels.levelOf(String.valueOf(logged.getLoggerName()));
    if (logged.getLevel().intValue() >= least.intValue()) {
      String entry = entry(logged);
      if ((threads == null || !threads.log().write(entry)) && !ClusterThreads.write(entry)) {
        hostLog.print(entry);
      }
    }
    ServerRun node = threads == null ? null : threads.node().orElse(null);
    if (node != null) {
      FatalLogDetector.in(logged)
          .ifPresent(reason -> node.fail(reason, FatalLogDetector.isOutOfMemory(logged)));
      FatalLogDetector.startupFailure(logged).ifPresent(node::setStartupFailure);
    }
  }

  /** Returns the name of a level. Those below INFO are named as in a specification. */
  private static String name(Level level) {
    if (level.intValue() >= Level.INFO.intValue()) {
      return level.getName();
    }
    return level.intValue() >= Level.FINE.intValue() ? "DEBUG" : "TRACE";
  }

  private static String entry(LogRecord logged) {
    StringWriter entry = new StringWriter();
    PrintWriter line = new PrintWriter(entry);
    line.append(logged.getInstant().truncatedTo(ChronoUnit.MILLIS).toString())
        .append(' ')
        .append(name(logged.getLevel()))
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
