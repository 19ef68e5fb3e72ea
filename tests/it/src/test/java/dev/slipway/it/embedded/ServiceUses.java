package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.connect.KafkaConnect;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.registry.SchemaRegistry;
import dev.slipway.testing.Until;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Uses Kafka Connect and the schema registry as most tests do. */
final class ServiceUses {
  static final ClusterSpec CLUSTER =
      cluster().kraft().kafka(brokers -> brokers.brokers(1).topic("lines")).build();

  private static final Map<String, String> SCHEMAS =
      Map.of(
          "AVRO",
          "{'type':'record','name':'Order','fields':[{'name':'id','type':'string'}]}",
          "JSON",
          "{'type':'object','properties':{'id':{'type':'string'}}}",
          "PROTOBUF",
          "syntax = 'proto3'; message Order { string id = 1; }");

  private ServiceUses() {}

  /**
   * Copies a file through a topic, with a folder of plug-ins, so that the worker searches it.
   *
   * @param inspection gets the worker's log file before the worker ends
   */
  static void connect(Deployment kafka, Path folder, ThrowingConsumer<Path> inspection)
      throws Throwable {
    Path source = Files.writeString(folder.resolve("source.txt"), "tea\n");
    Path sink = Files.writeString(folder.resolve("sink.txt"), "");
    Path plugins = Files.createDirectories(folder.resolve("plugins"));
    try (KafkaConnect connect = KafkaConnect.service().plugins(plugins).start(() -> kafka)) {
      connect.run(
          "source",
          Map.of("connector.class", "FileStreamSource", "file", source, "topic", "lines"));
      connect.run(
          "sink", Map.of("connector.class", "FileStreamSink", "file", sink, "topics", "lines"));
      Until.met(() -> Files.size(sink) > 0);
      connect.delete("source");
      connect.delete("sink");
      inspection.accept(connect.log());
    }
  }

  /**
   * Registers and reads a schema of each type.
   *
   * @param inspection gets the registry's log file before the registry ends
   */
  static void registry(ThrowingConsumer<Path> inspection) throws Throwable {
    try (SchemaRegistry registry = SchemaRegistry.start()) {
      for (Map.Entry<String, String> schema : SCHEMAS.entrySet()) {
        String subject = registry.url() + "/subjects/" + schema.getKey();
        String body =
            "{\"schemaType\":\"%s\",\"schema\":\"%s\"}"
                .formatted(schema.getKey(), schema.getValue().replace("'", "\\\""));
        request("POST", subject + "/versions", body);
        request("POST", subject, body);
        request("GET", subject + "/versions/latest", "");
      }
      request("GET", registry.url() + "/schemas/ids/1", "");
      inspection.accept(registry.log());
    }
  }

  private static void request(String method, String url, String body) throws Exception {
    HttpURLConnection connection =
        (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
    try {
      connection.setRequestMethod(method);
      if (!body.isEmpty()) {
        connection.setDoOutput(true);
        connection.setRequestProperty("Content-Type", "application/json");
        connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
      }
      assertThat(connection.getResponseCode()).as(method + " " + url).isEqualTo(200);
    } finally {
      connection.disconnect();
    }
  }
}
