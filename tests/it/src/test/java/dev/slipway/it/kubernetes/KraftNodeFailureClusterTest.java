package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;

import dev.slipway.testing.Repeat;

/**
 * Tests a cluster of Kafka 4 whose brokers are also controllers, so that the loss of a pod is the
 * loss of both.
 */
@Repeat
class KraftNodeFailureClusterTest extends NodeFailureTestBase {
  KraftNodeFailureClusterTest() {
    super(
        ephemeralByDefault(
            cluster("bad-day")
                .kraft()
                .kafka(brokers ->
                    brokers
                        .brokers(3)
                        .version("4.3.1")
                        .topic(TOPIC, topic -> topic.partitions(PARTITIONS)))
                .expose(nodePortPerBroker())
                .build()));
  }
}
