package consumer;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.serviceAccount;
import static dev.slipway.mesh.istio.Istio.istio;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.istio.api.security.v1.AuthorizationPolicy;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.Version;
import org.junit.jupiter.api.Test;

class IstioTest {
  @Test
  void rendersPolicies() {
    ClusterSpec spec =
        cluster()
            .zookeeper(3)
            .kafka(3)
            .mesh(istio())
            .allow(serviceAccount("sleep", "default"))
            .build();

    Manifests manifests =
        KubernetesRenderer.render(
            Planner.plan(spec, KubernetesFacts.builder().build()),
            ServerVersion.of("1.31"),
            ProviderSource.of(Thread.currentThread().getContextClassLoader()));

    assertTrue(
        manifests
            .objects(AuthorizationPolicy.class)
            .anyMatch(policy -> policy.getMetadata().getName().equals("kafka-broker-clients")));
  }

  @Test
  void usesCoreModelOfClientVersion() {
    String jar = ObjectMeta.class.getProtectionDomain().getCodeSource().getLocation().getPath();
    assertTrue(jar.endsWith("/kubernetes-model-core-" + Version.clientVersion() + ".jar"), jar);
  }
}
