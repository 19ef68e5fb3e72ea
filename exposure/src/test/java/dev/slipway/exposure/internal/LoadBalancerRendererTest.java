package dev.slipway.exposure.internal;

import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.exposure.AddressSharing;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ContributionException;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoadBalancerRendererTest {
  private static final String INTERNAL = "example.com/internal";

  @ParameterizedTest
  @ValueSource(strings = {"1.22", "1.23", "1.24"})
  void setsClassAndDisablesNodePortsIfSupported(String version) {
    assertThat(
            services(
                loadBalancerPerBroker().loadBalancerClass(INTERNAL).withoutNodePorts(), version))
        .hasSize(3)
        .allSatisfy(service -> {
          assertThat(service.getLoadBalancerClass()).isEqualTo(INTERNAL);
          assertThat(service.getAllocateLoadBalancerNodePorts()).isFalse();
        });
  }

  @Test
  void refusesClassBeforeKubernetes122() {
    assertThatThrownBy(() -> services(loadBalancerPerBroker().loadBalancerClass(INTERNAL), "1.21"))
        .isInstanceOf(ContributionException.class)
        .hasMessageContaining(
            "loadBalancerClass: example.com/internal on Kubernetes 1.21"
                + " (expected: Kubernetes 1.22 or later)");
    assertThat(services(loadBalancerPerBroker().withoutNodePorts(), "1.21")).hasSize(3);
  }

  @Test
  void sharesAddressByMetalLbAnnotations() {
    assertThat(rendered(loadBalancerPerBroker().sharing(AddressSharing.METALLB), "1.34"))
        .hasSize(3)
        .allSatisfy(service ->
            assertThat(service.getMetadata().getAnnotations())
                .containsEntry("metallb.io/allow-shared-ip", "kafka-external")
                .containsEntry("metallb.universe.tf/allow-shared-ip", "kafka-external"));
  }

  private static List<ServiceSpec> services(LoadBalancerPerBroker exposure, String version) {
    return rendered(exposure, version).stream().map(Service::getSpec).toList();
  }

  private static List<Service> rendered(LoadBalancerPerBroker exposure, String version) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .zookeeper(zookeeper -> zookeeper.servers(3))
            .kafka(kafka -> kafka.brokers(3))
            .listener(ListenerSpec.of(exposure))
            .build();
    return KubernetesRenderer.render(
            Planner.plan(spec, KubernetesFacts.builder().build()),
            ServerVersion.of(version),
            ProviderSource.of(LoadBalancerRendererTest.class.getClassLoader()))
        .objects(Service.class)
        .filter(service -> "LoadBalancer".equals(service.getSpec().getType()))
        .toList();
  }
}
