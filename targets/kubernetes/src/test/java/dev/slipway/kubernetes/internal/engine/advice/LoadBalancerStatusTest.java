package dev.slipway.kubernetes.internal.engine.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LoadBalancerStatusTest {
  private static ServiceBuilder service(String name, String type) {
    return new ServiceBuilder()
        .withNewMetadata()
        .withNamespace("shop")
        .withName(name)
        .endMetadata()
        .withNewSpec()
        .withType(type)
        .endSpec();
  }

  private static ServiceBuilder serviceWithAddress(String name, String address) {
    return service(name, "LoadBalancer")
        .withNewStatus()
        .withNewLoadBalancer()
        .addNewIngress()
        .withIp(address)
        .endIngress()
        .endLoadBalancer()
        .endStatus();
  }

  @Test
  void prefersServiceWithAddressAndDefaultClass() {
    Service waiting = service("waiting", "LoadBalancer").build();
    Service ofOtherClass =
        serviceWithAddress("vpn", "100.64.0.7")
            .editSpec()
            .withLoadBalancerClass("vpn")
            .endSpec()
            .build();
    Service ofDefaultClass = serviceWithAddress("web", "192.0.2.7").build();

    assertThat(LoadBalancerStatus.mostSpecific(List.of(waiting, ofOtherClass, ofDefaultClass)))
        .hasValue(
            new LoadBalancerStatus("shop/web", Optional.of("192.0.2.7"), 0, Optional.empty()));
    assertThat(LoadBalancerStatus.mostSpecific(List.of(waiting, ofOtherClass)))
        .hasValue(
            new LoadBalancerStatus("shop/vpn", Optional.of("100.64.0.7"), 0, Optional.of("vpn")));
    assertThat(LoadBalancerStatus.mostSpecific(List.of(waiting)))
        .hasValue(new LoadBalancerStatus("shop/waiting", Optional.empty(), 0, Optional.empty()));
  }

  @Test
  void ignoresServicesOfOtherTypes() {
    assertThat(LoadBalancerStatus.mostSpecific(List.of(service("web", "NodePort").build())))
        .isEmpty();
  }
}
