package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.model.PodSpec;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The Logback configuration of ZooKeeper servers, which log to the container's output. */
final class ZooKeeperLogging {
  /** The name of the file. */
  static final String FILE = "logback.xml";

  private ZooKeeperLogging() {}

  /**
   * Returns the content of the file. It is the part of the image's file that logs to the console,
   * but without a message for each command that a probe sends.
   *
   * @see <a
   *     href="https://github.com/apache/zookeeper/blob/release-3.9.4/conf/logback.xml">ZooKeeper
   *     3.9.4: conf/logback.xml</a>
   */
  static String text(PodSpec pod) {
    Map<String, String> levels = new TreeMap<>(pod.logLevels());
    levels.replaceAll((logger, level) -> level.toUpperCase(Locale.ROOT));
    String root = Objects.requireNonNullElse(levels.remove("root"), "INFO");
    String loggers =
        levels.entrySet().stream()
            .map(logger ->
                "<logger name=\"%s\" level=\"%s\"/>\n  "
                    .formatted(logger.getKey(), logger.getValue()))
            .collect(Collectors.joining());
    String text =
        plain().replace("<root level=\"INFO\">", loggers + "<root level=\"" + root + "\">");
    return pod.jsonLogs()
        ? text.replaceFirst(
            "(?s)<encoder>.*</encoder>",
            "<encoder class=\"ch.qos.logback.classic.encoder.JsonEncoder\"/>")
        : text;
  }

  private static String plain() {
    return """
    <configuration>
      <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
          <pattern>%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n</pattern>
        </encoder>
      </appender>
      <logger name="org.apache.zookeeper.server.NIOServerCnxn" level="WARN"/>
      <root level="INFO">
        <appender-ref ref="CONSOLE"/>
      </root>
    </configuration>
    """;
  }
}
