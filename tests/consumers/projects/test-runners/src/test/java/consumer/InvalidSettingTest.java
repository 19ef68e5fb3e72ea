package consumer;

import dev.slipway.junit5.SlipwayCluster;
import org.junit.jupiter.api.Test;

@SlipwayCluster(kraft = true, brokerSettings = "log.retention.ms=forever")
class InvalidSettingTest {
  @Test
  void neverBegins() {}
}
