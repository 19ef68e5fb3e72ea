package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.mesh.istio.Istio.istio;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.SecurityPlan;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.testing.Until;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a secured cluster in a real Istio. */
@Tag("mesh")
class SecurityMeshTest {
  @RegisterExtension final RealCluster real = RealCluster.connect();

  @Test
  void identifiesAllowedPodWithoutSecondTls() {
    String name = real.registerNamespace("istio-secured");
    ServiceAccount checkout = new ServiceAccount("checkout", name);
    ClusterSpec spec =
        cluster(name)
            .kraft()
            .kafka(kafka -> kafka.brokers(1).version("4.3.1").topic("payments"))
            .mesh(istio())
            .allow(checkout)
            .secured()
            .build();

    try (KubernetesDeployment kafka = real.target().deploy(spec)) {
      ClientPod pod =
          ClientPod.startWithToken(real.client(), checkout, SecurityPlan.audience(spec));
      kafka.verify(Until.LIMIT).orThrow();
      pod.awaitReady();

      assertThat(kafka.clientSettings("client"))
          .containsEntry("security.protocol", "SASL_PLAINTEXT");
      assertThat(pod.writeWithToken(kafka.clientSettings("client"), "payments"))
          .contains("exit code 0");
    }
  }
}
