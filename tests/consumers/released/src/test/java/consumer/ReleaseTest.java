package consumer;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.mesh.istio.Istio.istio;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.target.Deployment;
import dev.slipway.junit5.SlipwayCluster;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import org.junit.jupiter.api.Test;

@SlipwayCluster(zookeeper = 1, brokers = 1)
class ReleaseTest {
  @Test
  void verifiesCluster(Deployment kafka) {
    kafka.verify().orThrow();
  }

  @Test
  void rendersPoliciesOfIstio() {
    String yaml =
        KubernetesRenderer.render(
                Planner.plan(
                    cluster().zookeeper(3).kafka(3).mesh(istio()).build(),
                    KubernetesFacts.builder().build()),
                ServerVersion.of("1.36"),
                ProviderSource.of(getClass().getClassLoader()))
            .toYaml();

    assertTrue(yaml.contains("AuthorizationPolicy"), yaml);
  }
}
