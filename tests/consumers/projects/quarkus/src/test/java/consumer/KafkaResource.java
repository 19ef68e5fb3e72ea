package consumer;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.util.Map;

public class KafkaResource implements QuarkusTestResourceLifecycleManager {
  private EmbeddedDeployment kafka;

  @Override
  public Map<String, String> start() {
    kafka = cluster().zookeeper(1).kafka(3).deployTo(EmbeddedTarget.create());
    return Map.of("kafka.bootstrap.servers", kafka.bootstrapServers());
  }

  @Override
  public void stop() {
    kafka.close();
  }
}
