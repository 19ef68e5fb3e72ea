package dev.slipway.kubernetes.internal.step.listener;

import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the current ports of Services open beside the new ones. Clients go on using the old ports
 * until the brokers advertise the new ones.
 */
public final class RetainedServicePorts {
  private static final String NODE_PORT = "NodePort";
  private static final String LOAD_BALANCER = "LoadBalancer";

  private final Set<Integer> nodePorts;
  private final Set<Integer> balanced;

  private RetainedServicePorts(List<Service> wanted) {
    this.nodePorts =
        wanted.stream()
            .flatMap(service -> FactsReader.nodePorts(service).stream())
            .collect(Collectors.toSet());
    // Several load balancers may share one address, so their ports must differ.
    this.balanced =
        wanted.stream()
            .filter(service -> LOAD_BALANCER.equals(service.getSpec().getType()))
            .flatMap(service -> service.getSpec().getPorts().stream())
            .map(ServicePort::getPort)
            .collect(Collectors.toSet());
  }

  /**
   * Adds the current ports to Services that are about to change, except for ports that another
   * Service will get. A Service that loses no port is returned unchanged.
   *
   * @param wanted the objects of the plan that are about to change
   */
  public static List<HasMetadata> keptOpen(List<HasMetadata> wanted, ExistingObjects observed) {
    RetainedServicePorts former =
        new RetainedServicePorts(
            wanted.stream().filter(Service.class::isInstance).map(Service.class::cast).toList());
    return wanted.stream()
        .map(object ->
            object instanceof Service service
                ? observed
                    .like(service)
                    .map(there -> former.beside(service, (Service) there))
                    .orElse(service)
                : object)
        .toList();
  }

  private HasMetadata beside(Service wanted, Service there) {
    boolean closesNodePorts =
        NODE_PORT.equals(there.getSpec().getType())
            && !Set.of(NODE_PORT, LOAD_BALANCER)
                .contains(Objects.requireNonNullElse(wanted.getSpec().getType(), ""));
    List<ServicePort> ports = new ArrayList<>();
    for (ServicePort port : wanted.getSpec().getPorts()) {
      ports.add(closesNodePorts ? withNodePort(port, there) : port);
    }
    for (ServicePort former : there.getSpec().getPorts()) {
      if (ports.stream().noneMatch(port -> isSame(port, former)) && !isReassigned(former, there)) {
        ports.add(moved(former, ports));
      }
    }
    if (isHeadless(there) || ports.equals(wanted.getSpec().getPorts())) {
      return wanted;
    }
    return new ServiceBuilder(wanted)
        .editMetadata()
        // The changed annotation makes the next deployment apply the planned Service.
        .addToAnnotations(Ownership.APPLIED, "with former ports")
        .endMetadata()
        .editSpec()
        .withType(closesNodePorts ? NODE_PORT : wanted.getSpec().getType())
        .withPorts(ports)
        .endSpec()
        .build();
  }

  /** Checks whether the Service is headless, so that its ports are those of the pods. */
  private static boolean isHeadless(Service service) {
    return "None".equals(service.getSpec().getClusterIP());
  }

  private boolean isReassigned(ServicePort former, Service there) {
    return nodePorts.contains(former.getNodePort())
        || (LOAD_BALANCER.equals(there.getSpec().getType()) && balanced.contains(former.getPort()));
  }

  private ServicePort withNodePort(ServicePort port, Service there) {
    return there.getSpec().getPorts().stream()
        .filter(former -> former.getPort().equals(port.getPort()))
        .filter(former -> !isReassigned(former, there))
        .findFirst()
        .map(former -> new ServicePortBuilder(port).withNodePort(former.getNodePort()).build())
        .orElse(port);
  }

  private static boolean isSame(ServicePort port, ServicePort former) {
    return port.getPort().equals(former.getPort())
        && (port.getNodePort() == null || port.getNodePort().equals(former.getNodePort()));
  }

  /**
   * Gives an old port another number if the new Service uses that number already. Clients that
   * connect to the NodePort aren't affected by this.
   */
  private static ServicePort moved(ServicePort former, List<ServicePort> ports) {
    boolean taken = ports.stream().anyMatch(port -> port.getPort().equals(former.getPort()));
    Integer port = taken && former.getNodePort() != null ? former.getNodePort() : former.getPort();
    return new ServicePortBuilder(former).withName("tcp-former-" + port).withPort(port).build();
  }
}
