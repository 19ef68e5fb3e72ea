package dev.slipway.it.mesh;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.mesh.istio.Istio.istio;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.mesh.ObservedPod;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.TestCluster;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfigurationBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a real Istio with a revision tag like the one that {@code istioctl tag set} creates. */
@Tag("mesh")
class RevisionTagMeshTest {
  private static final String NAME = "tagged";
  private static final String TAG = "slipway-stable";
  private static final String REVISION = "istio.io/rev";

  @Test
  @Repeat
  void joinsTaggedRevision() {
    try (KubernetesClient client = TestCluster.clientBuilder().build()) {
      MutatingWebhookConfiguration tag = client.resource(tag(client)).serverSideApply();
      ClusterSpec spec = cluster(NAME).kraft().kafka(1).mesh(istio().revision(TAG)).build();
      try (KubernetesDeployment deployed =
          KubernetesTarget.of(client).readyWithin(Until.LIMIT).deploy(spec)) {
        deployed.verify(Until.LIMIT).orThrow();
        assertThat(client.pods().inNamespace(NAME).list().getItems())
            .hasSize(1)
            .allMatch(pod -> ObservedPod.of(pod).containers().contains("istio-proxy"));
      } finally {
        client.namespaces().withName(NAME).delete();
        client.resource(tag).delete();
      }
    }
  }

  private static MutatingWebhookConfiguration tag(KubernetesClient client) {
    MutatingWebhook webhook =
        client
            .admissionRegistration()
            .v1()
            .mutatingWebhookConfigurations()
            .withName("istio-revision-tag-default")
            .get()
            .getWebhooks()
            .stream()
            .filter(any -> any.getName().startsWith("rev.namespace."))
            .findFirst()
            .orElseThrow();
    webhook.getNamespaceSelector().getMatchExpressions().stream()
        .filter(expression -> expression.getKey().equals(REVISION))
        .forEach(expression -> expression.setValues(List.of(TAG)));
    return new MutatingWebhookConfigurationBuilder()
        .withNewMetadata()
        .withName("istio-revision-tag-" + TAG)
        .addToLabels("app", "sidecar-injector")
        .addToLabels(REVISION, "default")
        .addToLabels("istio.io/tag", TAG)
        .endMetadata()
        .withWebhooks(webhook)
        .build();
  }
}
