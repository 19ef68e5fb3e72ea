package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.probe.ProbeResult;
import dev.slipway.it.embedded.SecuredClusters;
import dev.slipway.testing.Until;
import org.junit.jupiter.api.Order;

/** Tests a secured cluster of three ZooKeeper servers and three brokers behind NodePorts. */
@Order(3)
class SecurityClusterTest extends SecurityTestBase {
  SecurityClusterTest() {
    super(SecuredClusters.withoutTokens(cluster(NAME).zookeeper(3), "3.9.2"));
  }

  @Override
  void assertListenersAreSecured() throws Exception {
    assertThat(kafka.verify(Until.LIMIT).orThrow().results())
        .extracting(ProbeResult::probe)
        .contains("quorum", "authentication", "round trip");
    SecuredClusters.assertListenersWithoutTokensAreSecured(kafka);
  }
}
