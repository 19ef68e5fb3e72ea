package consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.slipway.core.target.Deployment;
import dev.slipway.junit5.SlipwayCluster;
import dev.slipway.testkit.TestTopic;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

@SlipwayCluster
class DefaultVersionTest {
  @Test
  void getsKafkaFour(Deployment kafka, Admin admin, TestTopic<String, String> orders)
      throws Exception {
    assertEquals("4.3.1", kafka.plan().spec().kafka().version());
    assertTrue(
        admin.describeFeatures().featureMetadata().get().finalizedFeatures().containsKey("group.version"));
    orders.send("tea");
    assertEquals(List.of("tea"), orders.awaitValues(1));
  }
}
