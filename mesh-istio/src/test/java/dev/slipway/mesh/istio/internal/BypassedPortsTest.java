package dev.slipway.mesh.istio.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.spi.MeshCode;
import dev.slipway.kubernetes.spi.MeshFinding;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class BypassedPortsTest {
  private static final WorkloadPlan SERVERS =
      Planner.plan(
              ClusterSpec.builder()
                  .zookeeper(zookeeper -> zookeeper.servers(3))
                  .kafka(kafka -> kafka.brokers(3))
                  .build(),
              KubernetesFacts.builder().build())
          .workload(NodeRole.ZOOKEEPER)
          .orElseThrow();

  private static List<MeshFinding> findings(String included, String excluded) {
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withNamespace("kafka")
            .withName("kafka-zookeeper-0")
            .endMetadata()
            .withNewSpec()
            .addNewInitContainer()
            .withName("istio-init")
            .withArgs("istio-iptables", "-p", "15001", "-b", included, "-d", excluded)
            .endInitContainer()
            .endSpec()
            .build();
    return BypassedPorts.findings(SERVERS, List.of(pod)).toList();
  }

  @Test
  void findsExcludedAndNotIncludedPorts() {
    assertThat(findings("*", "15090,15021,2181"))
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.code()).isEqualTo(MeshCode.EXCLUDED_PORT);
          assertThat(finding.severity()).isEqualTo(Severity.WARNING);
          assertThat(finding.value()).isEqualTo("ports [2181] bypass the sidecar");
          assertThat(finding.fix())
              .contains("kubectl rollout restart statefulset -n kafka kafka-zookeeper");
        });
    assertThat(findings("80, 8080", "15090")).hasSize(1);
  }

  @Test
  void findsNothingIfSidecarReceivesAllPorts() {
    assertThat(findings("*", "15090,15021,15020")).isEmpty();
  }
}
