package consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.slipway.core.target.Deployment;
import dev.slipway.junit5.SlipwayCluster;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@SlipwayCluster
class WithZooKeeperTest {
  @Test
  void keepsKafkaThree(Deployment kafka) {
    assertEquals("3.9.2", kafka.plan().spec().kafka().version());
  }

  @Nested
  class Inner {
    @Test
    void findsZooKeeper(Deployment kafka) {
      assertTrue(kafka.zookeeperConnect().startsWith("127.0.0.1:"));
    }
  }
}
