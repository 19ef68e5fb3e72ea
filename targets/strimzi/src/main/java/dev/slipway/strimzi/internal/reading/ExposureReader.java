package dev.slipway.strimzi.internal.reading;

import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.exposure.Exposures;
import dev.slipway.exposure.GivenAddress;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.exposure.NodePortPerBroker;
import dev.slipway.kubernetes.internal.template.Field;
import dev.slipway.strimzi.internal.rendering.ListenerRenderer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    for (Field broker : option("brokers").items()) {
      broker.get("broker").number(0).ifPresent(id -> options.put(id, broker.get(key)));
    }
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
    String text = ports.isEmpty() ? "" : ports.get(0).peek().orElse("");
    if (!text.matches("\\d{1,5}")) {
      return Optional.empty();
    }
    int first = Integer.parseInt(text);
    for (int i = 0; i < ports.size(); i++) {
      if (!ports.get(i).peek().equals(Optional.of(Integer.toString(first + i * step)))) {
        return Optional.empty();
      }
    }
    ports.forEach(Field::skip);
    return Optional.of(first);
  }

  private String[] hosts() {
    List<String> hosts = ofBrokers("advertisedHost").stream().map(Field::required).toList();
    return (Set.copyOf(hosts).size() == 1 ? hosts.subList(0, 1) : hosts).toArray(String[]::new);
  }

  private Optional<String> hostTemplate() {
    Field template = option("advertisedHostTemplate");
    String text = template.peek().orElse("").replace("{nodeId}", HostSource.Template.ID);
    if (!text.matches("[^{]*(\\{id}[^{]*)+")) {
      return Optional.empty();
    }
    return template.text().map(read -> text);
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
    Optional<String> template = hostTemplate();
    if (template.isPresent()) {
      return ports.hostTemplate(template.get());
    }
    for (Map.Entry<NodeAddressType, String> type : ListenerRenderer.ADDRESS_TYPES.entrySet()) {
      if (option("preferredNodePortAddressType").consume(type.getValue())) {
        return ports.prefer(type.getKey());
      }
    }
    return ports;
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
    GivenAddress given =
        hosts.length > 0
            ? Exposures.given(hosts)
            : hostTemplate().map(Exposures::givenTemplate).orElse(null);
    if (given == null) {
      return Exposures.clusterIpPerBroker();
    }
    Optional<Integer> common = firstPort("advertisedPort", 0);
    if (common.isPresent()) {
      return given.port(common.get());
    }
    return firstPort("advertisedPort", 1).map(given::from).orElse(given);
  }
}
