package consumer;

import static dev.slipway.dsl.Slipway.cluster;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.slipway.connect.KafkaConnect;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.junit5.ClusterExtension;
import dev.slipway.testkit.TestClient;
import dev.slipway.testkit.TestTopic;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class ConnectTest {
  @RegisterExtension
  static ClusterExtension kafka =
      ClusterExtension.of(cluster().kraft().kafka(1).secured(security -> {}))
          .with(
              KafkaConnect.service()
                  .plugins(Path.of("target", "plugins"))
                  .setting("config.providers", "echo")
                  .setting("config.providers.echo.class", Echo.class.getName()));

  @Test
  void copiesFile(
      KafkaConnect connect,
      TestClient client,
      TestTopic<String, String> lines,
      @TempDir Path folder)
      throws Exception {
    Path source = Files.writeString(folder.resolve("in.txt"), "tea\nmilk\n");
    Path sink = folder.resolve("out.txt");

    connect.run(
        "source",
        Map.of(
            "connector.class",
            "FileStreamSource",
            "file",
            source,
            "topic",
            "${echo:" + lines + "}"));
    connect.run("sink", Map.of("connector.class", "FileStreamSink", "file", sink, "topics", lines));

    assertEquals(List.of("tea", "milk"), lines.awaitValues(2));
    client.awaitNoLag("connect-sink", lines.name());
    assertEquals(List.of("tea", "milk"), Files.readAllLines(sink));
    connect.delete("source");
  }

  @AfterAll
  static void hasNoConnectorOfATest(KafkaConnect connect) throws IOException {
    try (InputStream names = URI.create(connect.url() + "/connectors").toURL().openStream()) {
      assertEquals("[]", new String(names.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  @Test
  void reportsErrorOfTask(KafkaConnect connect, @TempDir Path folder) {
    Map<String, ?> settings =
        Map.of("connector.class", "FileStreamSink", "file", folder, "topics", "none");

    String message =
        assertThrows(NotReadyException.class, () -> connect.run("my sink", settings)).getMessage();
    assertTrue(
        message.contains("task 0 has failed") && message.contains(folder.toString()), message);
    assertThrows(
        IllegalArgumentException.class,
        () -> connect.run("unknown", Map.of("connector.class", "Unknown")));
  }
}
