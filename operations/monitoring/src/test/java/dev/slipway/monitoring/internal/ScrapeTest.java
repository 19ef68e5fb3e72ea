package dev.slipway.monitoring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a real broker with the agent and its rules exports every metric with the documented
 * name.
 */
@Tag("thorough")
class ScrapeTest {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final String TOPIC = "orders";

  private static final JmxExporterRules RULES =
      new JmxExporterRules(
          Optional.of(
              """
              lowercaseOutputName: true
              includeObjectNames: ["kafka.server:type=KafkaServer,name=BrokerState", "kafka.server:type=*"]
              excludeObjectNames: ["kafka.server:type=*", "kafka.controller:*", "java.lang:*"]
              rules:
                - {pattern: "kafka.server<type=[^,]+><>", name: excluded}
                - pattern: kafka.(\\w+)<type=KafkaServer, name=(.+)><>Value
                  name: Own_$1_$2
                  valueFactor: 2
                  labels: {team: "Caf\u00e9 #1"}
              """),
          /* hasOwnAgent= */ false);

  @TempDir private Path folder;

  @Test
  void exportsEveryMetric() throws Exception {
    int client = freePort(17_000);
    int controller = freePort(18_000);
    int metrics = freePort(19_000);
    Path settings = folder.resolve("server.properties");
    Files.writeString(settings, settings(client, controller));
    Path rules =
        Files.writeString(
            folder.resolve("rules.yml"),
            RULES.withCertificate("user Jane@example.com", Instant.ofEpochSecond(1_000)));
    assertThat(
            java(
                    "kafka.tools.StorageTool",
                    "format",
                    "-t",
                    "Y2x1c3Rlci1vZi1vbmUtMQ",
                    "-c",
                    settings)
                .waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS))
        .isTrue();
    Path agent =
        Path.of(
            NodeMetrics.class
                .getResource("/META-INF/slipway/jmx_prometheus_javaagent.jar")
                .toURI());
    Process broker =
        java("-javaagent:" + agent + "=" + metrics + ":" + rules, "kafka.Kafka", settings);
    try {
      writeAndRead("127.0.0.1:" + client);

      List<String> lines = scrape(metrics);

      for (KafkaMetric metric : KafkaMetric.values()) {
        assertThat(lines)
            .as("%s, of %s", metric.metric(), metric.pattern())
            .anyMatch(line ->
                line.matches(metric.metric() + "(\\{.*})? [-0-9.E]+")
                    && metric.labels().stream().allMatch(label -> line.contains(label + "=\"")));
      }
      for (LiveMetric metric : LiveMetric.values()) {
        // Kafka creates these beans at the first failure, and those of disks only on Linux.
        if (!metric.name().startsWith("FAILED")
            && (OS.LINUX.isCurrentOs() || !metric.name().startsWith("DISK"))) {
          assertThat(lines)
              .as("%s", metric.rule())
              .anyMatch(line ->
                  line.matches(metric.metric() + "(\\{.*})? \\S+")
                      && metric.labels().stream().allMatch(label -> line.contains(label + "=\"")));
        }
      }
      assertThat(lines)
          .contains("own_server_brokerstate{team=\"Caf\u00e9 #1\",} 6.0")
          .anyMatch(line -> line.startsWith("jvm_memory_used_bytes{area=\"heap\""))
          .anyMatch(line -> line.matches("kafka_server_brokertopicmetrics_bytesin_total [1-9].*"))
          .anyMatch(line -> line.startsWith("jvm_gc_collection_seconds_sum"))
          .noneMatch(line -> line.startsWith("excluded"))
          .hasSizeLessThan(1_500);
      assertThat(lines)
          .contains(JmxExporterRules.CERTIFICATE_DUE + "{owner=\"user Jane@example.com\",} 1000.0");

      Files.writeString(rules, RULES.withCertificate("the nodes", Instant.ofEpochSecond(2_000)));
      assertThat(scrape(metrics))
          .contains(JmxExporterRules.CERTIFICATE_DUE + "{owner=\"the nodes\",} 2000.0");
    } finally {
      broker.destroyForcibly().waitFor();
    }
  }

  /**
   * Returns a free port of the thousand after the given one. They are below the ephemeral range,
   * from which a client could take the port before the broker listens.
   */
  private static int freePort(int from) throws IOException {
    while (true) {
      try (ServerSocket free = new ServerSocket(from + new Random().nextInt(1_000))) {
        return free.getLocalPort();
      } catch (BindException taken) {
        // Tries another port.
      }
    }
  }

  private String settings(int client, int controller) {
    return String.join(
        "\n",
        "process.roles=broker,controller",
        "node.id=0",
        "controller.quorum.voters=0@127.0.0.1:" + controller,
        "controller.listener.names=CONTROLLER",
        "listeners=CLIENT://127.0.0.1:" + client + ",CONTROLLER://127.0.0.1:" + controller,
        "advertised.listeners=CLIENT://127.0.0.1:" + client,
        "listener.security.protocol.map=CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT",
        "inter.broker.listener.name=CLIENT",
        "offsets.topic.replication.factor=1",
        "log.dirs=" + folder.resolve("data"));
  }

  private Process java(Object... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx256m", "-cp", System.getProperty("java.class.path")));
    Arrays.stream(arguments).map(Object::toString).forEach(command::add);
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
        .start();
  }

  private static void writeAndRead(String address) throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", address);
    try (KafkaProducer<String, String> producer =
            new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        KafkaConsumer<String, String> consumer =
            new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      producer.send(new ProducerRecord<>(TOPIC, "one")).get(LIMIT.toSeconds(), TimeUnit.SECONDS);
      TopicPartition partition = new TopicPartition(TOPIC, 0);
      consumer.assign(List.of(partition));
      consumer.seekToBeginning(List.of(partition));
      assertThat(consumer.poll(LIMIT).count()).isEqualTo(1);
    }
  }

  private static List<String> scrape(int port) throws Exception {
    HttpResponse<String> response =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics")).build(),
                HttpResponse.BodyHandlers.ofString());
    return response.body().lines().toList();
  }
}
