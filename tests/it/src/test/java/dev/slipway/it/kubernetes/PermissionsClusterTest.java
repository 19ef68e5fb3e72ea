package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.it.kubernetes.DocumentedRole.role;
import static dev.slipway.it.kubernetes.DocumentedRole.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.dsl.NeedsKafka;
import dev.slipway.it.embedded.MetadataMode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.advice.WaysIn;
import dev.slipway.kubernetes.advice.WaysIn.Outcome;
import dev.slipway.kubernetes.advice.WaysIn.Way;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the whole life cycle of a cluster with an account that has only the Role of the
 * documentation.
 */
@Tag("cluster")
class PermissionsClusterTest {
  @RegisterExtension final RealCluster real = RealCluster.connect();

  private ClusterSpec spec(MetadataMode mode, String namespace, String... topics) {
    // The setting below also restarts a controller, so it needs a volume.
    NeedsKafka quorum =
        mode == MetadataMode.CONTROLLERS
            ? cluster("limited").kraft(kraft -> kraft.controllers(1).storage(persistent("1Gi")))
            : mode.begin("limited", 1);
    return quorum
        .kafka(kafka -> {
          kafka.brokers(1).storage(persistent("1Gi"));
          for (String topic : topics) {
            // Less than half of the default, which brokers apply only after a restart.
            kafka.topic(topic).setting("num.io.threads", "3");
          }
        })
        .expose(nodePortPerBroker().host(nodeAddress()))
        .inExistingNamespace(namespace)
        .build();
  }

  /** Returns an address that a user with permission to read Kubernetes nodes would configure. */
  private String nodeAddress() {
    return real.client().nodes().list().getItems().get(0).getStatus().getAddresses().stream()
        .filter(address -> address.getType().equals("InternalIP"))
        .findFirst()
        .orElseThrow()
        .getAddress();
  }

  @ParameterizedTest
  @MethodSource("dev.slipway.it.embedded.MetadataMode#zooKeeper")
  void supportsWholeLifecycleWithDocumentedRole(MetadataMode mode) throws IOException {
    String name = real.createNamespace(mode.named("limited"));
    try (KubernetesClient limited = real.clientWithToken(token(real.client(), name, role()))) {
      assertThatThrownBy(() -> limited.namespaces().list()).hasMessageContaining("orbidden");
      KubernetesTarget target = KubernetesTarget.of(limited).readyWithin(Duration.ofMinutes(15));

      target.deploy(spec(mode, name)).close();
      assertThat(target.diff(spec(mode, name, "added")).isEmpty()).isFalse();
      target.deploy(spec(mode, name, "added")).close();
      target
          .deploy(
              cluster(spec(mode, name, "added"))
                  .expose("balanced", loadBalancerPerBroker().openToAll())
                  .build())
          .follow()
          .close();
      assertThat(target.maintain("limited", name).isEmpty()).isTrue();
      try (KubernetesDeployment attached = target.attach("limited", name)) {
        attached.verify(Until.LIMIT).orThrow();
        attached.deleteWithVolumes();
      }
    }
    assertThat(real.client().pods().inNamespace(name).list().getItems()).isEmpty();
    assertThat(real.client().services().inNamespace(name).list().getItems()).isEmpty();
    assertThat(real.client().namespaces().withName(name).get()).isNotNull();
  }

  @Test
  void reportsExposuresWithMissingPermissions() throws IOException {
    real.createNamespace("advised");
    real.client()
        .namespaces()
        .withName("advised")
        .edit(there ->
            new NamespaceBuilder(there)
                .editMetadata()
                .addToLabels("pod-security.kubernetes.io/enforce", "baseline")
                .endMetadata()
                .build());
    ClusterSpec spec =
        ephemeralByDefault(
            cluster("limited").zookeeper(1).kafka(3).inExistingNamespace("advised").build());

    assertThat(outcomes(real.target().checkExposures(spec)))
        .containsEntry("nodePortPerBroker()", Outcome.WORKS)
        .containsEntry("sharedNodePort()", Outcome.WORKS)
        .containsEntry("hostPort()", Outcome.NOT_HERE)
        .containsKey("loadBalancerPerBroker()");
    try (KubernetesClient limited = real.clientWithToken(token(real.client(), "advised", role()))) {
      assertThat(outcomes(KubernetesTarget.of(limited).checkExposures(spec)))
          .containsEntry("nodePortPerBroker()", Outcome.NOT_HERE)
          .containsEntry("sharedNodePort()", Outcome.UNCERTAIN)
          .containsEntry("hostPort()", Outcome.UNCERTAIN)
          .containsEntry("loadBalancerPerBroker()", Outcome.UNCERTAIN)
          .containsEntry("no exposure", Outcome.WORKS);
    }
  }

  private static Map<String, Outcome> outcomes(WaysIn exposures) {
    return exposures.ways().stream().collect(Collectors.toMap(Way::exposure, Way::outcome));
  }
}
