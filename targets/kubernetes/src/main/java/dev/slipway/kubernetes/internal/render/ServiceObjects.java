package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.kubernetes.internal.render.image.Workload;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Renders the Services through which nodes are reached from inside the Kubernetes cluster. */
final class ServiceObjects {
  private ServiceObjects() {}

  /**
   * Renders the Services of one kind of node. Controllers have no Service for clients, because
   * brokers and controllers connect to each of them by name.
   */
  static List<HasMetadata> render(Workload workload, RenderContext context) {
    HasMetadata headless = headless(workload, context);
    return workload.role() == NodeRole.CONTROLLER
        ? List.of(headless)
        : List.of(headless, client(workload, context));
  }

  /**
   * Renders the headless Service, which gives every pod a DNS name. It declares every port, since a
   * mesh treats undeclared ports as those of non-members. Names resolve before a pod is ready,
   * because it only gets ready once its peers have found it.
   */
  private static HasMetadata headless(Workload workload, RenderContext context) {
    return new ServiceBuilder()
        .withMetadata(context.metadata(workload.role(), workload.plan().headlessService()))
        .withNewSpec()
        .withType("ClusterIP")
        .withClusterIP("None")
        .withPublishNotReadyAddresses(true)
        .withSelector(context.selector(workload.role()))
        .withPorts(ofMembers(workload.plan().party(), workload.plan().ports(), context))
        .endSpec()
        .build();
  }

  /**
   * Returns the ports for members of the mesh. Ports that are excluded from the mesh are left out,
   * because the client's sidecar would use TLS for them.
   */
  static List<ServicePort> ofMembers(Party.Member of, List<PortPlan> ports, RenderContext context) {
    List<Integer> excluded = context.plan().excludedPorts(of);
    return ports.stream()
        .filter(port -> !excluded.contains(port.number()))
        .map(ServiceObjects::port)
        .toList();
  }

  /**
   * Renders the Service for the first connection of clients inside the Kubernetes cluster. It leads
   * to nodes that are ready.
   */
  private static HasMetadata client(Workload workload, RenderContext context) {
    Set<Integer> ofPods =
        context.plan().listeners().stream()
            .filter(listener ->
                workload.role() == NodeRole.BROKER
                    && listener.audience() == ListenerPlan.Audience.CLIENTS)
            .map(ListenerPlan::port)
            .collect(Collectors.toSet());
    List<ServicePort> ports =
        workload.plan().ports().stream()
            .filter(port -> port.equals(clientPort(workload)) || ofPods.contains(port.number()))
            .map(ServiceObjects::port)
            .toList();
    return new ServiceBuilder()
        .withMetadata(context.metadata(workload.role(), workload.plan().clientService()))
        .withNewSpec()
        .withType("ClusterIP")
        .withSelector(context.selector(workload.role()))
        .withPorts(ports)
        .endSpec()
        .build();
  }

  /**
   * Returns the port for clients inside the Kubernetes cluster, or that of controllers. It is the
   * first one.
   */
  static PortPlan clientPort(Workload workload) {
    return workload.plan().ports().get(0);
  }

  static ServicePort port(PortPlan port) {
    return new ServicePortBuilder()
        .withName(port.name())
        .withProtocol("TCP")
        .withAppProtocol(PortPlan.APP_PROTOCOL)
        .withPort(port.number())
        .withTargetPort(new IntOrString(port.number()))
        .build();
  }
}
