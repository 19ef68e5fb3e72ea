package dev.slipway.kubernetes.internal.engine.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubernetesDistributionTest {
  private static NodeBuilder nodeNamed(String name) {
    return new NodeBuilder().withNewMetadata().withName(name).endMetadata();
  }

  private static Node nodeWithProviderId(String id) {
    return nodeNamed("node1").withNewSpec().withProviderID(id).endSpec().build();
  }

  @ParameterizedTest
  @CsvSource({
    "k3s://server, K3S",
    "kind://docker/kind/kind-control-plane, KIND",
    "aws:///eu-central-1a/i-0123456789abcdef0, AWS",
    "gce://project/europe-west3-a/gke-node, GOOGLE_CLOUD",
    "azure:///subscriptions/0/resourceGroups/1, AZURE",
    "hcloud://1234567, OTHER_PROVIDER",
    "cn-shenzhen.i-0123456789, OTHER_PROVIDER",
    "'', UNKNOWN"
  })
  void detectsDistributionByProviderId(String id, KubernetesDistribution distribution) {
    assertThat(KubernetesDistribution.of(List.of(nodeWithProviderId(id)))).isEqualTo(distribution);
  }

  @Test
  void detectsMinikubeAndDockerDesktop() {
    Node labelled =
        nodeNamed("m02")
            .editMetadata()
            .addToLabels("minikube.k8s.io/name", "m")
            .endMetadata()
            .build();

    assertThat(KubernetesDistribution.of(List.of(labelled)))
        .isEqualTo(KubernetesDistribution.MINIKUBE);
    assertThat(KubernetesDistribution.of(List.of(nodeNamed("docker-desktop").build())))
        .isEqualTo(KubernetesDistribution.DOCKER_DESKTOP);
  }

  @Test
  void detectsDistributionByAnyNode() {
    Node unlabelled = nodeNamed("node1").build();

    assertThat(KubernetesDistribution.of(List.of(unlabelled, nodeWithProviderId("kind://a"))))
        .isEqualTo(KubernetesDistribution.KIND);
    assertThat(KubernetesDistribution.of(List.of(unlabelled)))
        .isEqualTo(KubernetesDistribution.UNKNOWN);
    assertThat(KubernetesDistribution.of(List.of())).isEqualTo(KubernetesDistribution.UNKNOWN);
  }
}
