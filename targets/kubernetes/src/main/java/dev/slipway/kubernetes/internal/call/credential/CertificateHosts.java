package dev.slipway.kubernetes.internal.call.credential;

import dev.slipway.core.internal.layout.NodeSelection;
import dev.slipway.core.internal.machine.KubernetesNodes;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.model.PlacementSpec;
import dev.slipway.core.plan.AddressSource;
import dev.slipway.core.plan.Advertised;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerPlan.Audience;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.observe.NodeList;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the DNS names and IP addresses at which clients reach a listener, as far as they are
 * assigned.
 */
record CertificateHosts(KubernetesClient client, SecurityPlan plan) {
  /** Returns the hosts that every certificate needs: the advertised and the specified ones. */
  Set<String> required(ListenerPlan listener) {
    Set<String> hosts = new TreeSet<>(plan.spec().listener(listener.name()).hosts());
    List<Advertised> advertised =
        plan.cluster().brokers().stream()
            .map(broker -> broker.listener(listener.kafkaName()).advertised())
            .toList();
    advertised.forEach(address -> address.hostWhenKnown().ifPresent(hosts::add));
    listener.bootstrapAddresses().forEach(address -> hosts.add(address.host()));
    if (advertised.stream().anyMatch(address -> address.source() == AddressSource.OWN_MACHINE)) {
      hosts.addAll(nodeAddresses());
    }
    return hosts;
  }

  /** Returns the hosts for a new certificate, which also has the names of bootstrap Services. */
  Set<String> all(ListenerPlan listener) {
    Set<String> hosts = required(listener);
    WorkloadPlan brokers = plan.cluster().workload(NodeRole.BROKER).orElseThrow();
    if (listener.audience() == Audience.CLIENTS) {
      Stream.of(brokers.clientService(), brokers.headlessService())
          .forEach(service -> hosts.addAll(names(service, brokers.identity().namespace())));
    }
    listener
        .allotment()
        .map(Allotment::needs)
        .ifPresent(needs ->
            needs
                .clientNamespace()
                .ifPresent(namespace ->
                    needs
                        .bootstraps()
                        .forEach(alias -> hosts.addAll(names(alias.name(), namespace)))));
    return hosts;
  }

  private List<String> names(String service, String namespace) {
    String domain = plan.cluster().brokers().get(0).host().split("\\.", 5)[4];
    String qualified = service + "." + namespace;
    return List.of(service, qualified, qualified + ".svc", qualified + ".svc." + domain);
  }

  /**
   * Returns the addresses of all Kubernetes nodes, since pods can move. If the account may not list
   * nodes, it returns those of the cluster's pods.
   */
  private List<String> nodeAddresses() {
    PlacementSpec placement = plan.cluster().spec().kafka().placement();
    // A broker stays on its node if that gets a taint or loses a label.
    List<String> addresses = new ArrayList<>();
    client
        .pods()
        .inNamespace(PodNames.namespace(plan.cluster(), NodeRole.BROKER))
        .withLabels(Ownership.selector(plan.cluster().name()))
        .list()
        .getItems()
        .stream()
        .flatMap(pod -> Stream.ofNullable(pod.getStatus().getHostIP()))
        .forEach(addresses::add);
    try {
      NodeList.read(client).stream()
          .filter(node -> NodeSelection.matches(placement, node.labels()))
          .flatMap(
              node -> KubernetesNodes.addressPreferring(node, NodeAddressType.INTERNAL_IP).stream())
          .forEach(addresses::add);
    } catch (KubernetesClientException e) {
      FactsReader.requireForbidden(e);
    }
    return addresses;
  }
}
