package dev.slipway.it.plan;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.sharedNodePort;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests plans of clusters whose NodePorts aren't assigned yet. */
class UnassignedPortsTest {
  private static final ClusterSpec PLAIN = cluster("shop").zookeeper(3).kafka(3).build();
  private static final ProviderSource PROVIDERS =
      ProviderSource.of(UnassignedPortsTest.class.getClassLoader());

  /**
   * Tests that brokers which change their listeners without a restart have the same hashes before
   * and after the ports are assigned. Otherwise, {@code diff} would list restarts that the
   * deployment doesn't make.
   */
  @Test
  void restartsNoBrokerWithDynamicListeners() {
    ClusterSpec exposed = cluster(PLAIN).expose(nodePortPerBroker()).build();
    ClusterPlan incomplete = plan(exposed);
    KubernetesFacts.Builder assigned = ThreeKubernetesNodes.facts();
    int port = 30_100;
    for (String service : awaited(incomplete)) {
      assigned.assignedNodePort(service, port++);
    }
    ClusterPlan complete = Planner.plan(exposed, assigned.build());

    assertThat(incomplete.complete()).isFalse();
    assertThat(complete.complete()).isTrue();
    assertThat(hashes(incomplete)).isEqualTo(hashes(complete)).isEqualTo(hashes(plan(PLAIN)));
  }

  /** Tests an exposure whose address brokers read when they start. */
  @Test
  void restartsBrokersThatReadTheirAddressAtStartup() {
    ClusterPlan incomplete = plan(cluster(PLAIN).expose(sharedNodePort().on("a", "b")).build());

    assertThat(incomplete.complete()).isFalse();
    assertThat(hashes(incomplete)).isNotEqualTo(hashes(plan(PLAIN)));
  }

  private static ClusterPlan plan(ClusterSpec spec) {
    return Planner.plan(spec, ThreeKubernetesNodes.facts().build());
  }

  private static Set<String> awaited(ClusterPlan plan) {
    return plan.brokers().stream()
        .flatMap(broker -> broker.listeners().stream())
        .flatMap(listener -> listener.advertised().awaitedService().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the hashes of the configuration of all brokers. */
  private static String hashes(ClusterPlan plan) {
    return KubernetesRenderer.render(plan, new ServerVersion(1, 34), PROVIDERS)
        .objects(StatefulSet.class)
        .filter(set -> set.getMetadata().getName().endsWith("-broker"))
        .map(set -> set.getSpec().getTemplate().getMetadata().getAnnotations())
        .map(annotations -> Objects.requireNonNull(annotations.get(InternalLabels.NODE_HASHES)))
        .findFirst()
        .orElseThrow();
  }
}
