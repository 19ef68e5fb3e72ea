package dev.slipway.cli;

import java.io.PrintWriter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Prints the warnings that Slipway logs, without their stack traces. Other logs are dropped. */
final class WarningHandler extends Handler {
  private final PrintWriter err;

  private WarningHandler(PrintWriter err) {
    this.err = err;
  }

  /** Replaces the handlers of this JVM. */
  static void install(PrintWriter err) {
    Logger root = Logger.getLogger("");
    Stream.of(root.getHandlers()).forEach(root::removeHandler);
    root.setLevel(Level.WARNING);
    root.addHandler(new WarningHandler(err));
  }

  @Override
  public void publish(LogRecord warning) {
    String logger = String.valueOf(warning.getLoggerName());
    // The diff has the warnings of the plan, and the listener gets those of the progress.
    if (logger.startsWith("dev.slipway.")
        && !logger.equals("dev.slipway.warnings")
        && !logger.endsWith(".ProgressTracker")) {
      err.println("warning: " + String.valueOf(warning.getMessage()));
    }
  }

  @Override
  public void flush() {
    err.flush();
  }

  @Override
  public void close() {}
}
