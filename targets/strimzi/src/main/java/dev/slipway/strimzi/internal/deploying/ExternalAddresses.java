package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.internal.machine.KubernetesNodes;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.plan.Advertised;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.observe.NodeReader;
import dev.slipway.strimzi.internal.rendering.StrimziPlanner;
import dev.slipway.strimzi.internal.resource.Names;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the addresses that brokers should advertise at an external listener. The status of the
 * {@code Kafka} resource has only bootstrap addresses, and none after an error.
 */
public record ExternalAddresses(KubernetesClient client, ClusterPlan plan) {
  private static final int MAX_BOOTSTRAP_HOSTS = 3;

  private Names names() {
    return Names.of(plan.spec());
  }

  /**
   * Returns the address of each broker, in the order of the ids.
   *
   * @throws ApplyException if a broker has none yet
   */
  List<Endpoint> of(ListenerPlan listener) {
    return ResourceClient.request(
        "read the addresses of listener " + listener.name(),
        () -> {
          Map<String, Service> services = new HashMap<>();
          client
              .services()
              .inNamespace(names().namespace())
              .withLabels(names().selector())
              .list()
              .getItems()
              .forEach(service -> services.put(service.getMetadata().getName(), service));
          List<Endpoint> addresses = new ArrayList<>();
          for (BrokerPlan broker : plan.brokers()) {
            addresses.add(
                address(listener, broker, services).orElseThrow(() -> missing(listener, broker)));
          }
          return addresses;
        });
  }

  /**
   * Returns the addresses of a listener's bootstrap Service; none if there is no such Service, or
   * it has no address yet.
   */
  public List<Endpoint> ofBootstrap(ListenerPlan listener) {
    if (listener.awaitedBootstrapService().isEmpty()) {
      return listener.bootstrapAddresses();
    }
    Allotment given = listener.allotment().orElseThrow();
    Allotment.Bootstrap bootstrap = given.bootstrap().orElseThrow();
    Stream<String> hosts =
        given.needs().bootstrapNodePort().isPresent()
            ? of(listener).stream().map(Endpoint::host).distinct().limit(MAX_BOOTSTRAP_HOSTS)
            : loadBalancerAddresses(bootstrap.service()).limit(1);
    return hosts.map(host -> new Endpoint(host, bootstrap.address().port())).toList();
  }

  private Stream<String> loadBalancerAddresses(String service) {
    return ResourceClient.request(
            "read Service " + service,
            () ->
                client
                    .services()
                    .inNamespace(names().namespace())
                    .withLabels(names().selector())
                    .list()
                    .getItems())
        .stream()
        .filter(found -> found.getMetadata().getName().equals(service))
        .flatMap(found -> FactsReader.loadBalancerAddresses(found).stream());
  }

  /** Returns a listener with the present address of its bootstrap Service. */
  ListenerPlan withBootstrapAddress(ListenerPlan listener) {
    return ofBootstrap(listener).stream()
        .findFirst()
        .map(address ->
            new ListenerPlan(
                listener.name(),
                listener.kafkaName(),
                listener.port(),
                listener.audience(),
                listener.exposure(),
                listener
                    .allotment()
                    .map(given ->
                        new Allotment(
                            given.needs(),
                            given.shares(),
                            given
                                .bootstrap()
                                .map(planned ->
                                    new Allotment.Bootstrap(planned.service(), address)))),
                listener.security()))
        .orElse(listener);
  }

  private ApplyException missing(ListenerPlan listener, BrokerPlan broker) {
    return new ApplyException(
        FailureCode.ADDRESS_UNAVAILABLE,
        names().context()
            + "broker "
            + broker.id()
            + " has no address at listener "
            + listener.name()
            + ".\n  fix: check the broker's Service and the output of diagnose(), and deploy again");
  }

  private Optional<Endpoint> address(
      ListenerPlan listener, BrokerPlan broker, Map<String, Service> services) {
    Advertised advertised = broker.listener(listener.kafkaName()).advertised();
    Service service = services.get(names().service(listener.name(), listener.port(), broker.id()));
    if (advertised.whenKnown().isPresent() || service == null) {
      return advertised.whenKnown();
    }
    if (advertised instanceof Advertised.OfLoadBalancer) {
      return FactsReader.loadBalancerAddresses(service).stream()
          .findFirst()
          .map(host -> new Endpoint(host, listener.port()));
    }
    Optional<String> host = advertised.hostWhenKnown().or(() -> nodeAddress(listener, broker));
    if (host.isEmpty()) {
      return Optional.empty();
    }
    return FactsReader.nodePorts(service).stream()
        .findFirst()
        .map(port -> new Endpoint(host.get(), port));
  }

  /**
   * Returns the address of a broker's Kubernetes node. Without permission to read nodes, it is the
   * one in the pod's status.
   */
  private Optional<String> nodeAddress(ListenerPlan listener, BrokerPlan broker) {
    Pod pod = client.pods().inNamespace(names().namespace()).withName(broker.name()).get();
    if (pod == null || pod.getSpec().getNodeName() == null) {
      return Optional.empty();
    }
    NodeAddressType preferred = StrimziPlanner.nodeAddressType(listener).orElseThrow();
    try {
      Node node = client.nodes().withName(pod.getSpec().getNodeName()).get();
      return NodeReader.of(Stream.ofNullable(node).toList()).stream()
          .findAny()
          .flatMap(facts -> KubernetesNodes.addressPreferring(facts, preferred));
    } catch (KubernetesClientException e) {
      FactsReader.requireForbidden(e);
      return Optional.ofNullable(pod.getStatus().getHostIP());
    }
  }

  /**
   * Refuses brokers with the same address, which the operator reports as ready.
   *
   * @throws ApplyException if there are some
   */
  public void requireDistinct() {
    for (ListenerPlan listener : plan.listeners()) {
      List<Endpoint> addresses = listener.opensOutside() ? of(listener) : List.of();
      if (Set.copyOf(addresses).size() < addresses.size()) {
        throw new ApplyException(
            FailureCode.ADDRESS_UNAVAILABLE,
            names().context()
                + "the brokers have the addresses "
                + ShortList.of(addresses, 10)
                + " at listener "
                + listener.name()
                + ", but each broker needs a different address.\n  fix: give each load balancer its own address, and deploy again");
      }
    }
  }
}
