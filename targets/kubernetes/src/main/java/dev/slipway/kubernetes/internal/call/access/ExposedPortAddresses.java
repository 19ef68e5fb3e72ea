package dev.slipway.kubernetes.internal.call.access;

import dev.slipway.core.internal.machine.KubernetesNodes;
import dev.slipway.core.model.ExposureNeeds.ServiceType;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.EntrancePlan.Gate;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.observe.NodeReader;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The addresses at which external clients currently reach the pods of an exposed port. */
final class ExposedPortAddresses {
  private final KubernetesClient client;
  private final EntrancePlan exposedPort;
  private final String namespace;
  private final String domain;
  private final int firstId;

  /**
   * Creates a reader for one exposed port.
   *
   * @param domain the domain of the cluster's DNS names
   * @param firstId the number of the first pod in a template of hosts
   */
  ExposedPortAddresses(
      KubernetesClient client, EntrancePlan exposedPort, String domain, int firstId) {
    this.firstId = firstId;
    this.client = client;
    this.exposedPort = exposedPort;
    this.namespace = exposedPort.of().identity().namespace();
    this.domain = domain;
  }

  List<Endpoint> read() throws IOException {
    List<Endpoint> addresses = new ArrayList<>();
    try {
      for (int ordinal = 0; ordinal < exposedPort.gates().size(); ordinal++) {
        addresses.add(of(exposedPort.gates().get(ordinal), ordinal));
      }
    } catch (KubernetesClientException e) {
      throw new IOException(
          "the Services of the exposed port can't be read: " + ApiServerError.message(e), e);
    }
    return addresses;
  }

  private Endpoint of(Gate podPort, int ordinal) throws IOException {
    Optional<String> given =
        exposedPort
            .needs()
            .hostSource()
            .flatMap(source -> source.given(ordinal, firstId + ordinal));
    if (exposedPort.needs().hasServices(ServiceType.NODE_PORT)) {
      int port =
          podPort
              .dialled()
              .orElseGet(() ->
                  service(podPort).stream()
                      .flatMap(service -> FactsReader.nodePorts(service).stream())
                      .findFirst()
                      .orElse(0));
      return new Endpoint(
          given
              .or(() -> kubernetesNode(podPort))
              .orElseThrow(() ->
                  new IOException("no pod with the exposed port runs on a Kubernetes node yet")),
          port);
    }
    if (given.isEmpty() && exposedPort.needs().hasServices(ServiceType.LOAD_BALANCER)) {
      return new Endpoint(
          service(podPort).stream()
              .flatMap(service -> FactsReader.loadBalancerAddresses(service).stream())
              .findFirst()
              .orElseThrow(() ->
                  new IOException(
                      "Service " + podPort.service().orElse("") + " has no address yet")),
          podPort.dialled().orElseThrow());
    }
    if (given.isEmpty() && exposedPort.needs().hasServices(ServiceType.CLUSTER_IP)) {
      return new Endpoint(
          podPort.service().orElseThrow() + "." + namespace + ".svc." + domain, podPort.port());
    }
    return new Endpoint(given.orElseThrow(), podPort.dialled().orElseThrow());
  }

  private Optional<Service> service(Gate podPort) {
    return Optional.ofNullable(
        client.services().inNamespace(namespace).withName(podPort.service().orElseThrow()).get());
  }

  /**
   * Returns an address of the Kubernetes node that runs the pod, or else of a node that runs
   * another pod of the exposed port. Every node accepts connections to a NodePort. The pod's own
   * node has the shortest route, and any other still forwards to the pod once it is back.
   */
  private Optional<String> kubernetesNode(Gate podPort) {
    return Stream.concat(Stream.of(podPort), exposedPort.gates().stream())
        .flatMap(each -> kubernetesNodeOf(each.pod()).stream())
        .findFirst();
  }

  private Optional<String> kubernetesNodeOf(String pod) {
    return Optional.ofNullable(client.pods().inNamespace(namespace).withName(pod).get())
        .filter(running -> running.getStatus() != null && running.getStatus().getHostIP() != null)
        .map(running ->
            addressOf(running.getSpec().getNodeName())
                .orElseGet(() -> running.getStatus().getHostIP()));
  }

  /**
   * Returns the address that brokers would advertise for this Kubernetes node. It is empty if the
   * account has no permission to list nodes.
   */
  private Optional<String> addressOf(String nodeName) {
    NodeAddressType preferred =
        exposedPort
            .needs()
            .hostSource()
            .filter(HostSource.OfNodes.class::isInstance)
            .map(source -> ((HostSource.OfNodes) source).preferred())
            .orElse(NodeAddressType.EXTERNAL_DNS);
    try {
      return client.nodes().withField("metadata.name", nodeName).list().getItems().stream()
          .flatMap(
              node -> KubernetesNodes.addressPreferring(NodeReader.of(node), preferred).stream())
          .findFirst();
    } catch (KubernetesClientException e) {
      FactsReader.requireForbidden(e);
      return Optional.empty();
    }
  }
}
