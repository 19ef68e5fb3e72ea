package dev.slipway.kubernetes.internal.step;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.difference;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.find;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.unready;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.without;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.withoutVolumes;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.render.image.NodeAgent;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServedBrokersTest {
  private static final ClusterSpec SPEC = zookeeper(1, 3);

  private static List<HasMetadata> recording(String pods, List<HasMetadata> objects) {
    find(ConfigMap.class, "orders-broker", objects)
        .getData()
        .put(NodeAgent.BROKERS_WITH_DATA, pods);
    return objects;
  }

  @Test
  void addsReadyBrokersToRecordedOnes() {
    Difference difference =
        difference(SPEC, recording("orders-broker-2", unready(".*broker-[12]", running(SPEC))));

    assertThat(ServedBrokers.of(difference)).containsExactly("orders-broker-0", "orders-broker-2");
    assertThat(ServedBrokers.areRecorded(difference)).isFalse();
    assertThat(
            ServedBrokers.areRecorded(
                difference(
                    SPEC,
                    recording("orders-broker-0\norders-broker-1\norders-broker-2", running(SPEC)))))
        .isTrue();
  }

  @Test
  void findsBrokersWithoutFile() {
    assertThat(ServedBrokers.of(difference(SPEC, List.of()))).as("a new cluster").isEmpty();
    assertThat(ServedBrokers.of(difference(SPEC, unready(".*broker-[12]", running(SPEC)))))
        .hasSize(3);
    assertThat(ServedBrokers.of(difference(SPEC, without("Pod .*|.*broker-[12]", running(SPEC)))))
        .as("kept volumes")
        .containsExactly("orders-broker-1", "orders-broker-2");
  }

  @Test
  void needsNoFileWithoutOtherReplicas() {
    for (ClusterSpec spec : List.of(zookeeper(1, 1), withoutVolumes(SPEC, NodeRole.BROKER))) {
      assertThat(ServedBrokers.areRecorded(difference(spec, running(spec)))).isTrue();
    }
  }
}
