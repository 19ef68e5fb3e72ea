package dev.slipway.kubernetes.internal.engine.advice;

import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * An existing Service of type LoadBalancer.
 *
 * @param service the Service's namespace and name
 * @param address its first address; empty while it waits for one
 * @param port its first port
 * @param loadBalancerClass the class of the load balancer; empty for the Kubernetes cluster's
 *     default
 */
record LoadBalancerStatus(
    String service, Optional<String> address, int port, Optional<String> loadBalancerClass) {
  /**
   * Returns the most informative Service: preferably one with an address, and among these one of
   * the default class. The result is empty if there is no such Service.
   */
  static Optional<LoadBalancerStatus> mostSpecific(List<Service> services) {
    return services.stream()
        .filter(service -> "LoadBalancer".equals(service.getSpec().getType()))
        .map(LoadBalancerStatus::of)
        .min(
            Comparator.comparing((LoadBalancerStatus one) -> one.address().isEmpty())
                .thenComparing(one -> one.loadBalancerClass().isPresent()));
  }

  private static LoadBalancerStatus of(Service service) {
    return new LoadBalancerStatus(
        service.getMetadata().getNamespace() + "/" + service.getMetadata().getName(),
        FactsReader.loadBalancerAddresses(service).stream().findFirst(),
        service.getSpec().getPorts().stream().mapToInt(ServicePort::getPort).findFirst().orElse(0),
        Optional.ofNullable(service.getSpec().getLoadBalancerClass()));
  }
}
