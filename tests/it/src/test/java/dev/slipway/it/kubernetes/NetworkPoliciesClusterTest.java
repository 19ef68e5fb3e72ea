package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.clusterIpPerBroker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.dsl.MeshlessSentence;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the order in which a deployment changes NetworkPolicies. */
@Tag("cluster")
@Repeat
class NetworkPoliciesClusterTest {
  private static final String NAME = "policed";

  @RegisterExtension final RealCluster real = RealCluster.connect();

  private static MeshlessSentence exposedAt(int port) {
    return cluster(NAME)
        .zookeeper(1)
        .kafka(1)
        .listener(listener -> listener.name("at" + port).port(port).exposure(clusterIpPerBroker()));
  }

  @Test
  void keepsFormerPortsOpenUntilTheDeploymentEnds() throws Exception {
    real.registerNamespace(NAME);
    real.target().deploy(exposedAt(9_100).networkPolicies().build()).close();
    real.client()
        .resource(
            new NetworkPolicyBuilder()
                .withNewMetadata()
                .withNamespace(NAME)
                .withName("own")
                .addToLabels(Labels.CLUSTER, NAME)
                .endMetadata()
                .withNewSpec()
                .withNewPodSelector()
                .addToMatchLabels("app", "other")
                .endPodSelector()
                .endSpec()
                .build())
        .create();
    PortHistory history = new PortHistory();
    ClusterSpec moved = exposedAt(9_200).networkPolicies().build();

    Watch watch =
        real.client()
            .resources(NetworkPolicy.class)
            .inNamespace(NAME)
            .withName(NAME + "-broker-ingress")
            .watch(history);
    try (watch) {
      real.target().deploy(moved).close();
      Until.met(() -> history.ports.size() >= 3);
    }

    assertThat(history.ports)
        .containsExactly(
            Set.of(9092, 9093, 9100), Set.of(9092, 9093, 9100, 9200), Set.of(9092, 9093, 9200));
    assertThat(real.target().diff(moved).changes()).isEmpty();

    real.target().deploy(exposedAt(9_200).build()).close();
    assertThat(policies()).containsExactly("own");

    try (KubernetesDeployment kafka = real.target().deploy(moved)) {
      assertThat(policies()).hasSize(3);
      PolicyEnforcement.assertVerified(kafka, real, 2);
      assertThat(kafka.deletion().explain())
          .contains("NetworkPolicy policed/policed-zookeeper-ingress")
          .doesNotContain("policed/own");
    }
  }

  private List<String> policies() {
    return real.client().resources(NetworkPolicy.class).inNamespace(NAME).list().getItems().stream()
        .map(policy -> policy.getMetadata().getName())
        .toList();
  }

  /** The ports of each version of a policy. */
  private static final class PortHistory implements Watcher<NetworkPolicy> {
    private final List<Set<Integer>> ports = new CopyOnWriteArrayList<>();

    @Override
    public void eventReceived(Watcher.Action action, NetworkPolicy policy) {
      ports.add(
          policy.getSpec().getIngress().stream()
              .flatMap(rule -> rule.getPorts().stream())
              .map(port -> port.getPort().getIntVal())
              .collect(Collectors.toSet()));
    }

    @Override
    public void onClose(WatcherException cause) {
      throw new AssertionError("the watch has ended", cause);
    }
  }
}
