package dev.slipway.kubernetes.internal.step.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RetainedServicePortsTest {
  @Test
  void keepsOldPortBesideNewPort() {
    Service kept =
        withRetainedPorts(
            service("a", "NodePort", 9094, 31000), service("a", "NodePort", 9094, 30000));

    assertThat(kept.getSpec().getPorts())
        .extracting(ServicePort::getPort, ServicePort::getNodePort)
        .containsExactly(tuple(9094, 31000), tuple(30000, 30000));
  }

  @Test
  void keepsNodePortWhenServiceBecomesClusterIp() {
    Service kept =
        withRetainedPorts(
            service("a", "ClusterIP", 9094, null), service("a", "NodePort", 9094, 30000));

    assertThat(kept.getSpec().getType()).isEqualTo("NodePort");
    assertThat(kept.getSpec().getPorts())
        .extracting(ServicePort::getNodePort)
        .containsExactly(30000);
  }

  /**
   * Tests a Service that becomes a load balancer. Kubernetes refuses the fields of load balancers
   * for any other type.
   */
  @Test
  void keepsNewLoadBalancerUnchanged() {
    Service wanted = service("a", "LoadBalancer", 9094, null);

    assertThat(withRetainedPorts(wanted, service("a", "NodePort", 9094, 30000))).isEqualTo(wanted);
  }

  /**
   * Tests Services that each take the port of another one. Load balancers may share an address, so
   * that their ports conflict, too.
   */
  @Test
  void releasesPortForAnotherService() {
    for (String type : List.of("NodePort", "LoadBalancer")) {
      List<HasMetadata> wanted =
          List.of(service("a", type, 9095, 30001), service("b", type, 9096, 30002));
      List<HasMetadata> existing =
          List.of(service("a", type, 9094, 30000), service("b", type, 9095, 30001));

      List<HasMetadata> kept = RetainedServicePorts.keptOpen(wanted, ExistingObjects.of(existing));

      assertThat(((Service) kept.get(0)).getSpec().getPorts()).hasSize(2);
      assertThat(kept.get(1)).isEqualTo(wanted.get(1));
    }
  }

  private static Service withRetainedPorts(Service wanted, Service existing) {
    return (Service)
        RetainedServicePorts.keptOpen(List.of(wanted), ExistingObjects.of(List.of(existing)))
            .get(0);
  }

  private static Service service(String name, String type, int port, @Nullable Integer nodePort) {
    return new ServiceBuilder()
        .withNewMetadata()
        .withNamespace("orders")
        .withName(name)
        .endMetadata()
        .withNewSpec()
        .withType(type)
        .addNewPort()
        .withPort(port)
        .withNodePort(nodePort)
        .endPort()
        .endSpec()
        .build();
  }
}
