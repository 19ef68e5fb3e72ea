package dev.slipway.strimzi.internal.reading;

import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.exposure.Exposures;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.exposure.NodePortPerBroker;
import dev.slipway.kubernetes.internal.template.Field;
import dev.slipway.strimzi.internal.rendering.ListenerRenderer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the exposure of a listener. */
record ExposureReader(Field listener, List<Integer> brokerIds) {
  private Field option(String key) {
    return listener.get("configuration", key);
  }

  /** Returns the exposure; empty for types that Slipway lacks. */
  Optional<ExposureSpec> read() {
    return switch (listener.get("type").required()) {
      case "internal" -> Optional.of(Exposures.portForward());
      case "nodeport" -> Optional.of(nodePorts());
      case "loadbalancer" -> Optional.of(loadBalancers());
      case "cluster-ip" -> Optional.of(clusterIps());
      case "route", "ingress", "tlsroute" -> Optional.empty();
      default ->
          throw listener
              .get("type")
              .invalid("internal, nodeport, loadbalancer, cluster-ip, ingress, route or tlsroute");
    };
  }

  /** Returns an option of every broker, in the order of the ids; empty unless all have it. */
  private List<Field> ofBrokers(String key) {
    Map<Integer, Field> options = new HashMap<>();
    option("brokers")
        .items()
        .forEach(
            broker ->
                broker.get("broker").number(0).ifPresent(id -> options.put(id, broker.get(key))));
    List<Field> all =
        brokerIds.stream()
            .flatMap(id -> Stream.ofNullable(options.get(id)))
            .filter(Field::exists)
            .toList();
    return all.size() == brokerIds.size() ? all : List.of();
  }

  /** Returns the port of the first broker, if those of the others follow it in equal steps. */
  private Optional<Integer> firstPort(String key, int step) {
    List<Field> ports = ofBrokers(key);
    Optional<Integer> first =
        ports.stream()
            .findFirst()
            .flatMap(Field::peek)
            .filter(text -> text.matches("\\d{1,5}"))
            .map(Integer::valueOf)
            .filter(
                port ->
                    IntStream.range(0, ports.size())
                        .allMatch(
                            i ->
                                ports
                                    .get(i)
                                    .peek()
                                    .equals(Optional.of(Integer.toString(port + i * step)))));
    first.ifPresent(port -> ports.forEach(Field::skip));
    return first;
  }

  private String[] hosts() {
    List<String> hosts = ofBrokers("advertisedHost").stream().map(Field::required).toList();
    return (Set.copyOf(hosts).size() == 1 ? hosts.subList(0, 1) : hosts).toArray(String[]::new);
  }

  private Optional<String> hostTemplate() {
    Field template = option("advertisedHostTemplate");
    return template
        .peek()
        .map(text -> text.replace("{nodeId}", HostSource.Template.ID))
        .filter(text -> text.matches("[^{]*(\\{id}[^{]*)+"))
        .filter(text -> template.text().isPresent());
  }

  private NodePortPerBroker nodePorts() {
    NodePortPerBroker ports =
        firstPort("nodePort", 1)
            .map(Exposures.nodePortPerBroker()::from)
            .orElseGet(Exposures::nodePortPerBroker);
    String[] hosts = hosts();
    if (hosts.length > 0) {
      return hosts.length == 1 ? ports.host(hosts[0]) : ports.hosts(hosts);
    }
    return hostTemplate()
        .map(ports::hostTemplate)
        .or(
            () ->
                ListenerRenderer.ADDRESS_TYPES.entrySet().stream()
                    .filter(type -> option("preferredNodePortAddressType").consume(type.getValue()))
                    .findAny()
                    .map(type -> ports.prefer(type.getKey())))
        .orElse(ports);
  }

  private LoadBalancerPerBroker loadBalancers() {
    LoadBalancerPerBroker balancers =
        option("class")
            .text()
            .map(Exposures.loadBalancerPerBroker()::loadBalancerClass)
            .orElseGet(Exposures::loadBalancerPerBroker);
    option("createBootstrapService").consume("false");
    option("externalTrafficPolicy").consume("Cluster");
    for (Field range : option("loadBalancerSourceRanges").items()) {
      balancers = balancers.sourceRange(range.required());
    }
    List<Field> annotations = ofBrokers("annotations");
    for (String key :
        annotations.isEmpty() ? Set.<String>of() : annotations.get(0).entries().keySet()) {
      Optional<String> value = annotations.get(0).get(key).peek();
      if (annotations.stream().allMatch(ofBroker -> ofBroker.get(key).peek().equals(value))) {
        annotations.forEach(ofBroker -> ofBroker.get(key).skip());
        balancers = balancers.annotation(key, value.orElseThrow());
      }
    }
    balancers =
        balancers.addresses(
            ofBrokers("loadBalancerIP").stream().map(Field::required).toArray(String[]::new));
    balancers = option("externalTrafficPolicy").consume("Local") ? balancers.local() : balancers;
    return option("allocateLoadBalancerNodePorts").consume("false")
        ? balancers.withoutNodePorts()
        : balancers;
  }

  private ExposureSpec clusterIps() {
    String[] hosts = hosts();
    return (hosts.length > 0
            ? Optional.of(Exposures.given(hosts))
            : hostTemplate().map(Exposures::givenTemplate))
        .<ExposureSpec>map(
            given ->
                firstPort("advertisedPort", 0)
                    .map(given::port)
                    .or(() -> firstPort("advertisedPort", 1).map(given::from))
                    .orElse(given))
        .orElseGet(Exposures::clusterIpPerBroker);
  }
}
