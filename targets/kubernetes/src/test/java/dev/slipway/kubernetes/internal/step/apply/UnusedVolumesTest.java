package dev.slipway.kubernetes.internal.step.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnusedVolumesTest {
  @Test
  void findsVolumesOfRemovedBrokers() {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name("orders")
            .zookeeper(zookeeper -> zookeeper.servers(1))
            .kafka(kafka -> kafka.brokers(3))
            .build();

    assertThat(
            UnusedVolumes.of(
                Planner.plan(spec, KubernetesFacts.builder().build()),
                ExistingObjects.of(
                    List.of(
                        claim("zookeeper-4"),
                        claim("broker-2"),
                        claim("broker-3"),
                        claim("broker-10")))))
        .containsExactly(claim("broker-3"), claim("broker-10"));
  }

  @Test
  void detectsVolumesWithReplicas() {
    List<PartitionReplicas> partitions =
        List.of(
            new PartitionReplicas("orders", 0, List.of(0, 1), 0),
            new PartitionReplicas("orders", 1, List.of(2, 3), 0));

    NodeLayout brokers = NodeLayout.byDefault("c", NodeRole.BROKER);
    NodeLayout fromTwo =
        NodeLayout.of(
            ClusterSpec.builder()
                .zookeeper(servers -> servers.servers(1))
                .kafka(kafka -> kafka.brokers(1).firstId(2))
                .build(),
            NodeRole.BROKER);
    assertThat(UnusedVolumes.isEmpty(claim("broker-1"), fromTwo, partitions)).isFalse();
    assertThat(UnusedVolumes.isEmpty(claim("broker-3"), brokers, partitions)).isFalse();
    assertThat(UnusedVolumes.isEmpty(claim("broker-10"), brokers, partitions)).isTrue();
  }

  private static PersistentVolumeClaim claim(String node) {
    return new PersistentVolumeClaimBuilder()
        .withNewMetadata()
        .withNamespace("orders")
        .withName("data-orders-" + node)
        .endMetadata()
        .build();
  }
}
