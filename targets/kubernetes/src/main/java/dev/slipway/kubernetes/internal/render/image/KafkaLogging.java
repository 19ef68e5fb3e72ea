package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.internal.version.Version;
import dev.slipway.core.model.PodSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The logging configuration of brokers and controllers. They log to the container's output only.
 * The configuration in the image also writes to files, which are of no use in a container and grow
 * without limit. The log levels are those of the image.
 *
 * @param file the name of the file
 * @param text the content of the file, unless the user has chosen levels or a format
 * @param property the JVM system property for the file, up to its path
 */
record KafkaLogging(String file, String text, String property) {
  /**
   * The configuration for versions before 4.0, which use Log4j 1.
   *
   * @see <a href="https://github.com/apache/kafka/blob/3.9.2/config/log4j.properties">Kafka 3.9.2:
   *     config/log4j.properties</a>
   */
  private static final KafkaLogging LOG4J_1 =
      new KafkaLogging(
          "log4j.properties",
          """
          log4j.rootLogger=INFO, stdout
          log4j.appender.stdout=org.apache.log4j.ConsoleAppender
          log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
          log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
          log4j.logger.org.apache.kafka=INFO
          log4j.logger.kafka=INFO
          log4j.logger.kafka.network.RequestChannel$=WARN
          log4j.logger.kafka.request.logger=WARN
          log4j.logger.org.apache.zookeeper=INFO
          log4j.logger.state.change.logger=INFO
          """,
          "log4j.configuration=file:");

  /**
   * The configuration for versions since 4.0, which use Log4j 2 (KIP-653).
   *
   * @see <a href="https://github.com/apache/kafka/blob/4.3.1/config/log4j2.yaml">Kafka 4.3.1:
   *     config/log4j2.yaml</a>
   */
  private static final KafkaLogging LOG4J_2 =
      new KafkaLogging(
          "log4j2.properties",
          """
          appender.stdout.type=Console
          appender.stdout.name=stdout
          appender.stdout.layout.type=PatternLayout
          appender.stdout.layout.pattern=[%d] %p %m (%c)%n
          rootLogger.level=INFO
          rootLogger.appenderRef.stdout.ref=stdout
          logger.channel.name=kafka.network.RequestChannel$
          logger.channel.level=WARN
          logger.request.name=kafka.request.logger
          logger.request.level=WARN
          """,
          "log4j2.configurationFile=");

  private static final List<String> JSON_OF_LOG4J_2 =
      List.of(
          "appender.stdout.layout.type=PatternLayout",
          "appender.stdout.layout.alwaysWriteExceptions=false",
          "appender.stdout.layout.pattern={\"time\":\"%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX}\",\"level\":\"%p\",\"logger\":\"%enc{%c}{JSON}\",\"thread\":\"%enc{%t}{JSON}\","
              + "\"message\":\"%enc{%m}{JSON}\",\"exception\":\"%enc{%ex}{JSON}\"}%n");

  static KafkaLogging of(String version) {
    return Version.isSinceFour(version) ? LOG4J_2 : LOG4J_1;
  }

  boolean isLog4j1() {
    return equals(LOG4J_1);
  }

  /** Returns the content of the file, with the levels and the format that the user has chosen. */
  String text(PodSpec pod) {
    Map<String, String> levels = new TreeMap<>(pod.logLevels());
    levels.replaceAll((logger, level) -> level.toUpperCase(Locale.ROOT));
    String root = Objects.requireNonNullElse(levels.remove("root"), "INFO");
    List<String> lines = new ArrayList<>(text.replace("=INFO", "=" + root).lines().toList());
    if (pod.jsonLogs()) {
      lines.removeIf(line -> line.contains("stdout.layout"));
      lines.addAll(
          isLog4j1()
              ? List.of("log4j.appender.stdout.layout=" + NodeAgent.JSON_LAYOUT)
              : JSON_OF_LOG4J_2);
    }
    levels.forEach((logger, level) -> {
      if (isLog4j1()) {
        lines.add("log4j.logger." + logger + "=" + level);
      } else {
        // A later line with the same key replaces the level of a logger that the file has.
        String key =
            lines.stream()
                .filter(line -> line.startsWith("logger.") && line.endsWith(".name=" + logger))
                .map(line -> line.substring(0, line.indexOf(".name=")))
                .findFirst()
                .orElse("logger.own" + lines.size());
        lines.addAll(List.of(key + ".name=" + logger, key + ".level=" + level));
      }
    });
    return String.join("\n", lines) + "\n";
  }

  /** Returns the JVM option that selects the configuration. */
  String option() {
    return "-D" + property + ContainerLayout.CONFIG_FOLDER + "/" + file;
  }

  /**
   * Returns additional lines for Log4j 1, which also write the reason of a failed start to a file.
   */
  static String refusals(String file) {
    return """
    log4j.logger.kafka.Kafka$=INFO, refusal
    log4j.appender.refusal=org.apache.log4j.FileAppender
    log4j.appender.refusal.File=%s
    log4j.appender.refusal.Append=false
    log4j.appender.refusal.Threshold=ERROR
    log4j.appender.refusal.layout=org.apache.log4j.PatternLayout
    log4j.appender.refusal.layout.ConversionPattern=[%%d] %%p %%m (%%c)%%n
    """
        .formatted(file);
  }
}
