package consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.slipway.testkit.TestClient;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(KafkaResource.class)
class CapitalsTest {
  @ConfigProperty(name = "kafka.bootstrap.servers")
  String servers;

  @Test
  void convertsWord() {
    try (TestClient kafka = TestClient.of(Map.of("bootstrap.servers", servers))) {
      kafka.topic("words").send("tea");

      assertEquals(List.of("TEA"), kafka.topic("capitals").awaitValues(1));
    }
  }
}
