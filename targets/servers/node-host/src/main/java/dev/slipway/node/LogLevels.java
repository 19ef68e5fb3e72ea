package dev.slipway.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.logging.Level;

/**
 * The log levels of one node.
 *
 * @param byLogger the levels by the names of loggers; the root logger has the empty name
 */
record LogLevels(Map<String, Level> byLogger) {
  /** The levels of a node that specifies none. */
  static final LogLevels DEFAULT = new LogLevels(Map.of());

  /** The file beside a node's configuration. It exists only if the node specifies a level. */
  private static final String FILE = "log-levels.properties";

  /** Reads the levels of the node with this configuration file. */
  static LogLevels of(Path config) {
    Path file = config.resolveSibling(FILE);
    if (Files.notExists(file)) {
      return DEFAULT;
    }
    Properties specified = new Properties();
    try (InputStream in = Files.newInputStream(file)) {
      specified.load(in);
    } catch (IOException e) {
      throw new UncheckedIOException("The node's log levels in " + file + " can't be read", e);
    }
    // As in Kafka's own configuration, requests are logged only if their logger is named.
    Map<String, Level> levels =
        new HashMap<>(
            Map.of(
                "kafka.request.logger", Level.WARNING,
                "kafka.network.RequestChannel$", Level.WARNING));
    for (String logger : specified.stringPropertyNames()) {
      levels.put(logger.equals("root") ? "" : logger, level(specified.getProperty(logger)));
    }
    return new LogLevels(levels);
  }

  private static Level level(String name) {
    return switch (name.toUpperCase(Locale.ROOT)) {
      case "OFF" -> Level.OFF;
      case "ERROR" -> Level.SEVERE;
      case "WARN" -> Level.WARNING;
      case "DEBUG" -> Level.FINE;
      case "TRACE" -> Level.FINEST;
      default -> Level.INFO;
    };
  }

  /** Returns the level of a logger, which is that of its nearest ancestor with a level. */
  Level levelOf(String logger) {
    if (byLogger.isEmpty()) {
      return Level.INFO;
    }
    String name = logger;
    while (!name.isEmpty() && !byLogger.containsKey(name)) {
      name = name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }
    return byLogger.getOrDefault(name, Level.INFO);
  }
}
