package dev.slipway.kubernetes.internal.call.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.facts.MachineFacts.State;
import dev.slipway.core.model.NodeAddressType;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeReaderTest {
  private static NodeBuilder nodeWithReadyStatus(String status) {
    return new NodeBuilder()
        .withNewMetadata()
        .withName("node1")
        .endMetadata()
        .withNewSpec()
        .endSpec()
        .withNewStatus()
        .addNewCondition()
        .withType("Ready")
        .withStatus(status)
        .endCondition()
        .addNewAddress("10.0.0.1", "InternalIP")
        .addNewAddress("2001:db8::1", "InternalIP")
        .addNewAddress("node1", "Hostname")
        .addNewAddress("?", "Another")
        .endStatus();
  }

  private static Node nodeWithTaint(String key) {
    return nodeWithReadyStatus("True")
        .editSpec()
        .addNewTaint("NoSchedule", key, null, null)
        .endSpec()
        .build();
  }

  @Test
  void readsAllAddressesOfKnownTypes() {
    assertThat(NodeReader.of(nodeWithReadyStatus("True").build()))
        .isEqualTo(
            new MachineFacts(
                "node1",
                Map.of(
                    NodeAddressType.INTERNAL_IP, List.of("10.0.0.1", "2001:db8::1"),
                    NodeAddressType.HOSTNAME, List.of("node1")),
                State.READY,
                Map.of(),
                List.of()));
    assertThat(
            NodeReader.of(
                new NodeBuilder(nodeWithReadyStatus("True").build()).withStatus(null).build()))
        .isEqualTo(new MachineFacts("node1", Map.of(), State.NOT_READY, Map.of(), List.of()));
  }

  @ParameterizedTest
  @CsvSource({"True,READY", "False,NOT_READY", "Unknown,NOT_READY"})
  void readsReadyCondition(String status, State state) {
    assertThat(NodeReader.of(nodeWithReadyStatus(status).build()).state()).isEqualTo(state);
  }

  @Test
  void detectsCordonedNodes() {
    Node cordoned =
        nodeWithReadyStatus("True").editSpec().withUnschedulable(true).endSpec().build();
    assertThat(NodeReader.of(cordoned).state()).isEqualTo(State.CORDONED);
    assertThat(NodeReader.of(nodeWithTaint("ToBeDeletedByClusterAutoscaler")).state())
        .isEqualTo(State.CORDONED);
    assertThat(NodeReader.of(nodeWithTaint("dedicated")).state()).isEqualTo(State.READY);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"type=virtual-kubelet", "type=kwok", "eks.amazonaws.com/compute-type=fargate"})
  void detectsVirtualNodesByLabel(String label) {
    String[] keyAndValue = label.split("=", -1);
    Node node =
        nodeWithReadyStatus("True")
            .editMetadata()
            .addToLabels(keyAndValue[0], keyAndValue[1])
            .endMetadata()
            .build();

    assertThat(NodeReader.isVirtual(node)).isTrue();
  }

  @Test
  void detectsVirtualNodesByTaint() {
    assertThat(NodeReader.isVirtual(nodeWithTaint("virtual-kubelet.io/provider"))).isTrue();
    assertThat(NodeReader.isVirtual(nodeWithTaint("dedicated"))).isFalse();
    assertThat(NodeReader.isVirtual(nodeWithReadyStatus("True").build())).isFalse();
  }
}
