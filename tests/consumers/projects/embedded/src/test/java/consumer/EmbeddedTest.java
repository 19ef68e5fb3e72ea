package consumer;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import org.junit.jupiter.api.Test;

class EmbeddedTest {
  @Test
  void deploysAndVerifies() {
    try (EmbeddedDeployment kafka =
        cluster().zookeeper(1).kafka(1).deployTo(EmbeddedTarget.create())) {
      kafka.verify().orThrow();
    }
  }
}
