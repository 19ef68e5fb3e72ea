package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.mesh.istio.Istio.istio;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.trust.CertificateAuthority;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.it.embedded.IdentityProvider;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.testing.KafkaPermissions;
import dev.slipway.testing.Until;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a secured cluster in a real Istio. */
@Tag("mesh")
class SecurityMeshTest {
  @RegisterExtension final RealCluster real = RealCluster.connect();

  /** Tests providers at an address and at a name. A broker without their keys wouldn't start. */
  @Test
  void readsSigningKeysThroughRestrictedEgress() throws Exception {
    String name = real.registerNamespace("istio-keys");
    String outside = real.createNamespace("istio-provider");
    InetAddress address = real.addressForPods();
    CertificateAuthority ca = CertificateAuthority.Factory.load().create("Acme");
    try (IdentityProvider first = new IdentityProvider(address, Optional.empty());
        IdentityProvider second =
            new IdentityProvider(address, "login." + outside, Optional.of(ca))) {
      real.target().deploy(withProvider(name, first)).close();
      real.client()
          .load(
              new ByteArrayInputStream(
                  """
                  apiVersion: v1
                  kind: Service
                  metadata: {name: login, namespace: %1$s}
                  spec: {ports: [{port: %2$d}]}
                  ---
                  apiVersion: discovery.k8s.io/v1
                  kind: EndpointSlice
                  metadata: {name: login, namespace: %1$s, labels: {kubernetes.io/service-name: login}}
                  addressType: IPv4
                  endpoints: [{addresses: [%3$s]}]
                  ports: [{name: "", port: %2$d}]
                  ---
                  apiVersion: v1
                  kind: Secret
                  metadata: {name: provider-ca, namespace: %4$s}
                  data: {ca.crt: %5$s}
                  """
                      .formatted(
                          outside,
                          second.port(),
                          address.getHostAddress(),
                          name,
                          Base64.getEncoder()
                              .encodeToString(ca.certificate().getBytes(StandardCharsets.UTF_8)))
                      .getBytes(StandardCharsets.UTF_8)))
          .create();

      try (KubernetesDeployment kafka = real.target().deploy(withProvider(name, second))) {
        KafkaPermissions.assertWritesOnly(
            "payments",
            IdentityProvider.withToken(
                kafka.clientSettingsAs("jane", "sso"), second.token("jane")));
      }
    }
  }

  private static ClusterSpec withProvider(String name, IdentityProvider provider) {
    return cluster(name)
        .kraft()
        .kafka(kafka -> kafka.brokers(1).topic("payments"))
        .mesh(istio().restrictingEgress())
        .expose("sso", nodePortPerBroker())
        .secured(security ->
            security
                .listener("sso", provider::addTo)
                .user(
                    "jane", user -> user.authentication(Authentication.OAUTH).produce("payments")))
        .build();
  }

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
