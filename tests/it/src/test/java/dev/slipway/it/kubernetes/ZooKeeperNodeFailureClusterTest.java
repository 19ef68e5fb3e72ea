package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;

import dev.slipway.testing.Repeat;

/** Tests a cluster with ZooKeeper and volumes. */
@Repeat
class ZooKeeperNodeFailureClusterTest extends NodeFailureTestBase {
  ZooKeeperNodeFailureClusterTest() {
    super(
        cluster("node-failure")
            .zookeeper(servers -> servers.servers(3).storage(persistent("1Gi")))
            .kafka(brokers ->
                brokers
                    .brokers(3)
                    .storage(persistent("1Gi"))
                    .topic(TOPIC, topic -> topic.partitions(PARTITIONS)))
            .expose(nodePortPerBroker())
            .build());
  }
}
