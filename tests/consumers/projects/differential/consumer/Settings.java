package consumer;

import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;

/** Test classes that add the settings of a broker and of a topic to the file that a property names. */
final class Settings {
  static final List<Class<?>> IN_ORDER = List.of(One.class, Three.class);

  private Settings() {}

  abstract static class Describing {
    @Test
    void describes(EmbeddedKafkaBroker broker) throws Exception {
      try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.getBrokersAsString()))) {
        for (ConfigResource resource : List.of(new ConfigResource(ConfigResource.Type.BROKER, "0"), new ConfigResource(ConfigResource.Type.TOPIC, "orders"))) {
          // A broker can learn of a new topic after its creation has returned.
          List<String> lines =
              await().ignoreExceptions().forever().until(() -> admin.describeConfigs(List.of(resource)).all().get().get(resource), Objects::nonNull).entries().stream()
                  .map(entry -> getClass().getSimpleName() + " " + resource.type() + " " + entry.name() + "=" + entry.value())
                  .toList();
          Files.write(Path.of(System.getProperty("settings")), lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
      }
    }
  }

  @EmbeddedKafka(topics = "orders")
  static class One extends Describing {}

  @EmbeddedKafka(topics = "orders", count = 3, partitions = 1, controlledShutdown = true)
  static class Three extends Describing {}
}
