package dev.slipway.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The loggers of this JVM, which all of its nodes use. Each has the lowest level that a running
 * node needs, and at most {@code INFO}, since errors show that a node is dead. {@link
 * NodeLogHandler} drops the records that a node doesn't need.
 */
final class SharedLoggers {
  private final List<LogLevels> nodes = new ArrayList<>();

  /** The loggers that got a level. Without a reference, the JDK would forget them. */
  private final Map<String, Logger> loggers = new HashMap<>();

  /** Adds the levels of a node that starts. */
  synchronized void add(LogLevels levels) {
    if (!levels.byLogger().isEmpty()) {
      nodes.add(levels);
      levels.byLogger().keySet().forEach(name -> loggers.computeIfAbsent(name, Logger::getLogger));
      update();
    }
  }

  /** Removes the levels of a node that has ended. */
  synchronized void remove(LogLevels levels) {
    if (!levels.byLogger().isEmpty()) {
      nodes.remove(levels);
      update();
    }
  }

  private void update() {
    loggers.forEach((name, logger) -> {
      Level lowest = Level.INFO;
      for (LogLevels node : nodes) {
        Level needed = node.levelOf(name);
        lowest = needed.intValue() < lowest.intValue() ? needed : lowest;
      }
      logger.setLevel(lowest);
    });
  }
}
