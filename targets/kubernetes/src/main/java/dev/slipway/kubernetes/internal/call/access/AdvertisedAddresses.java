package dev.slipway.kubernetes.internal.call.access;

import dev.slipway.core.internal.admin.IncompleteOperationException;
import dev.slipway.core.plan.AddressSource;
import dev.slipway.core.plan.Advertised;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The addresses that brokers should advertise at one listener for external clients. They depend on
 * the Kubernetes nodes that the brokers run on, and on the current addresses of the load balancers.
 */
final class AdvertisedAddresses {
  /** A host name that never resolves (RFC 6761), for a broker that has no address yet. */
  private static final String NOWHERE = "no-address.invalid";

  private final ClusterPlan plan;
  private final ListenerPlan listener;
  private final Map<String, String> kubernetesNodes;
  private final Map<String, List<String>> loadBalancers;

  private AdvertisedAddresses(
      ClusterPlan plan,
      ListenerPlan listener,
      Map<String, String> kubernetesNodes,
      Map<String, List<String>> loadBalancers) {
    this.plan = plan;
    this.listener = listener;
    this.kubernetesNodes = kubernetesNodes;
    this.loadBalancers = loadBalancers;
  }

  /** Reads from the API server the addresses that the plan leaves open. */
  static AdvertisedAddresses of(KubernetesClient client, ClusterPlan plan, ListenerPlan listener) {
    String namespace = PodNames.namespace(plan, NodeRole.BROKER);
    Map<String, String> own = Ownership.selector(plan.name());
    Map<String, String> kubernetesNodes = new HashMap<>();
    if (any(plan, listener, AddressSource.OWN_MACHINE)) {
      for (Pod pod : client.pods().inNamespace(namespace).withLabels(own).list().getItems()) {
        if (pod.getStatus() != null && pod.getStatus().getHostIP() != null) {
          kubernetesNodes.put(pod.getMetadata().getName(), pod.getStatus().getHostIP());
        }
      }
    }
    Map<String, List<String>> loadBalancers = new HashMap<>();
    if (any(plan, listener, AddressSource.LOAD_BALANCER)) {
      for (Service service :
          client.services().inNamespace(namespace).withLabels(own).list().getItems()) {
        loadBalancers.put(
            service.getMetadata().getName(), FactsReader.loadBalancerAddresses(service));
      }
    }
    return new AdvertisedAddresses(plan, listener, kubernetesNodes, loadBalancers);
  }

  private static boolean any(ClusterPlan plan, ListenerPlan listener, AddressSource source) {
    return plan.brokers().stream()
        .anyMatch(broker -> broker.listener(listener.kafkaName()).advertised().source() == source);
  }

  Endpoint of(BrokerPlan broker) {
    Advertised advertised = broker.listener(listener.kafkaName()).advertised();
    if (advertised.portOfMachine().isPresent()) {
      return new Endpoint(
          kubernetesNodes.getOrDefault(broker.name(), NOWHERE),
          advertised.portOfMachine().getAsInt());
    }
    if (advertised.source() == AddressSource.LOAD_BALANCER) {
      Allotment.Share share =
          listener.allotment().orElseThrow().shares().get(plan.ordinalOfBroker(broker.id()));
      List<String> given = loadBalancers.getOrDefault(share.service().orElseThrow(), List.of());
      String host =
          advertised
              .hostWhenKnown()
              .filter(given::contains)
              .orElseGet(() -> given.isEmpty() ? NOWHERE : given.get(0));
      return new Endpoint(host, share.port().orElseThrow());
    }
    if (advertised.comesLater()) {
      return new Endpoint(
          NOWHERE,
          listener
              .allotment()
              .orElseThrow()
              .shares()
              .get(plan.ordinalOfBroker(broker.id()))
              .port()
              .orElseThrow());
    }
    return advertised
        .whenKnown()
        .orElseThrow(() ->
            new IncompleteOperationException(
                "The port of listener "
                    + listener.name()
                    + " is not known yet ("
                    + advertised
                    + ").\n  fix: call deploy(...) or attach(...), which read the port from the Service"));
  }
}
