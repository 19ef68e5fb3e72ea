package dev.slipway.strimzi.internal.reading;

import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.exposure.Exposures;
import dev.slipway.exposure.GivenAddress;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.exposure.NodePortPerBroker;
import dev.slipway.exposure.TlsPassthrough;
import dev.slipway.kubernetes.internal.render.template.ResourceField;
import dev.slipway.strimzi.internal.rendering.ListenerRenderer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the exposure of a listener.
 *
 * @param isRendered whether Slipway has rendered the resource
 */
record ExposureReader(
    ResourceField listener, List<Integer> brokerIds, String namespace, boolean isRendered) {
  private ResourceField option(String key) {
    return listener.get("configuration", key);
  }

  /** Returns the exposure; empty for a route whose host names are unknown. */
  Optional<ExposureSpec> read() {
    return switch (listener.get("type").required()) {
      case "internal" -> Optional.of(Exposures.portForward());
      case "nodeport" -> Optional.of(nodePorts());
      case "loadbalancer" -> Optional.of(loadBalancers());
      case "cluster-ip" -> Optional.of(clusterIps());
      case "route", "ingress", "tlsroute" -> routes();
      default ->
          throw listener
              .get("type")
              .invalid("internal, nodeport, loadbalancer, cluster-ip, ingress, route or tlsroute");
    };
  }

  /** Returns an option of every broker, in the order of the ids; empty unless all have it. */
  private List<ResourceField> ofBrokers(String key) {
    Map<Integer, ResourceField> options = new HashMap<>();
    for (ResourceField broker : option("brokers").items()) {
      broker.get("broker").number(0).ifPresent(id -> options.put(id, broker.get(key)));
    }
    List<ResourceField> all =
        brokerIds.stream()
            .flatMap(id -> Stream.ofNullable(options.get(id)))
            .filter(ResourceField::exists)
            .toList();
    return all.size() == brokerIds.size() ? all : List.of();
  }

  /** Returns the port of the first broker, if those of the others follow it in equal steps. */
  private Optional<Integer> firstPort(String key, int step) {
    List<ResourceField> ports = ofBrokers(key);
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
    ports.forEach(ResourceField::skip);
    return Optional.of(first);
  }

  private String[] hosts() {
    List<String> hosts = ofBrokers("advertisedHost").stream().map(ResourceField::required).toList();
    return (Set.copyOf(hosts).size() == 1 ? hosts.subList(0, 1) : hosts).toArray(String[]::new);
  }

  /** Returns the template that gives the value of each broker, and counts the values as read. */
  private Optional<String> template(List<ResourceField> values) {
    String first = values.isEmpty() ? "" : values.get(0).peek().orElse("");
    String id = brokerIds.get(0).toString();
    List<String> candidates = new ArrayList<>();
    for (int at = first.indexOf(id); at >= 0; at = first.indexOf(id, at + 1)) {
      candidates.add(
          first.substring(0, at) + HostSource.Template.ID + first.substring(at + id.length()));
    }
    candidates.add(first.replace(id, HostSource.Template.ID));
    Optional<String> found =
        candidates.stream()
            .filter(text -> text.contains(HostSource.Template.ID))
            .filter(text ->
                IntStream.range(0, values.size())
                    .allMatch(i ->
                        values
                            .get(i)
                            .is(text.replace(HostSource.Template.ID, brokerIds.get(i).toString()))))
            .findFirst();
    found.ifPresent(text -> values.forEach(ResourceField::skip));
    return found;
  }

  /** Returns the entries that are equal in all of these maps, and counts them as read. */
  private static Map<String, String> common(List<ResourceField> maps) {
    Map<String, String> common = new TreeMap<>();
    for (String key : maps.isEmpty() ? Set.<String>of() : maps.get(0).entries().keySet()) {
      String value = maps.get(0).get(key).peek().orElseThrow();
      if (maps.stream().allMatch(map -> map.get(key).is(value))) {
        maps.forEach(map -> map.get(key).skip());
        common.put(key, value);
      }
    }
    return common;
  }

  private List<ResourceField> withBootstrap(String key) {
    return Stream.concat(ofBrokers(key).stream(), Stream.of(option("bootstrap").get(key))).toList();
  }

  private Optional<ExposureSpec> routes() {
    Optional<String> bootstrap = option("bootstrap").get("host").as(host -> host);
    Optional<String> hosts = hostTemplate("hostTemplate").or(() -> template(ofBrokers("host")));
    if (bootstrap.isEmpty() || hosts.isEmpty()) {
      return Optional.empty();
    }
    // Clients send the advertised host, so it has to be that of the route.
    option("advertisedHostTemplate")
        .consume(hosts.get().replace(HostSource.Template.ID, "{nodeId}"));
    List<ResourceField> advertised = ofBrokers("advertisedHost");
    for (int i = 0; i < advertised.size(); i++) {
      advertised
          .get(i)
          .consume(hosts.get().replace(HostSource.Template.ID, brokerIds.get(i).toString()));
    }
    TlsPassthrough routes = via(Exposures.tlsPassthrough(bootstrap.get(), hosts.get()));
    routes = firstPort("advertisedPort", 0).map(routes::port).orElse(routes);
    for (Map.Entry<String, String> label : common(withBootstrap("labels")).entrySet()) {
      routes = routes.label(label.getKey(), label.getValue());
    }
    for (Map.Entry<String, String> annotation : common(withBootstrap("annotations")).entrySet()) {
      routes = routes.annotation(annotation.getKey(), annotation.getValue());
    }
    return Optional.of(routes);
  }

  private TlsPassthrough via(TlsPassthrough.Hosts hosts) {
    if (listener.get("type").is("route")) {
      return hosts.viaOpenShiftRouter();
    }
    if (listener.get("type").is("ingress")) {
      if (!option("class").exists()) {
        listener
            .get("type")
            .omit("the listener names no class, so the specification has the IngressClass nginx");
      }
      return hosts.viaIngress(option("class").text().orElse("nginx"));
    }
    ResourceField gateway =
        option("parentRefs").items().stream()
            .findFirst()
            .orElseThrow(() -> option("parentRefs").invalid("a Gateway"));
    gateway.get("kind").consume("Gateway");
    gateway.get("group").consume("gateway.networking.k8s.io");
    String place = gateway.get("namespace").text().orElse(namespace);
    String name = gateway.get("name").required();
    return gateway
        .get("sectionName")
        .text()
        .map(section -> hosts.viaGateway(place, name, section))
        .orElseGet(() -> hosts.viaGateway(place, name));
  }

  private Optional<String> hostTemplate() {
    return hostTemplate("advertisedHostTemplate");
  }

  private Optional<String> hostTemplate(String key) {
    ResourceField template = option(key);
    String text = template.peek().orElse("").replace("{nodeId}", HostSource.Template.ID);
    if (!text.matches("[^{]*(\\{id}[^{]*)+")) {
      return Optional.empty();
    }
    return template.text().map(read -> text);
  }

  /** Lists the bootstrap Service that the operator adds to the listener. */
  private void omitBootstrap(String fix) {
    if (!isRendered) {
      listener
          .get("type")
          .omit("without the operator, the listener has no bootstrap Service; " + fix);
    }
  }

  private NodePortPerBroker nodePorts() {
    NodePortPerBroker ports =
        firstPort("nodePort", 1)
            .map(Exposures.nodePortPerBroker()::from)
            .orElseGet(Exposures::nodePortPerBroker);
    ResourceField bootstrap = option("bootstrap").get("nodePort");
    if (!bootstrap.exists()) {
      omitBootstrap(
          "give clients the addresses of the brokers, or set configuration.bootstrap.nodePort");
    }
    ports = bootstrapPort(ports, bootstrap);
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

  private static NodePortPerBroker bootstrapPort(NodePortPerBroker ports, ResourceField port) {
    return port.as(text -> ports.bootstrapPort(port.number(1).orElseThrow())).orElse(ports);
  }

  private LoadBalancerPerBroker loadBalancers() {
    LoadBalancerPerBroker balancers =
        option("class")
            .text()
            .map(Exposures.loadBalancerPerBroker()::loadBalancerClass)
            .orElseGet(Exposures::loadBalancerPerBroker);
    if (!option("createBootstrapService").consume("false") && !hasBootstrapLoadBalancer()) {
      omitBootstrap("to keep it, set configuration.createBootstrapService to true");
    }
    option("externalTrafficPolicy").consume("Cluster");
    for (ResourceField range : option("loadBalancerSourceRanges").items()) {
      balancers = balancers.sourceRange(range.required());
    }
    // Under Strimzi, each load balancer has the listener's port.
    int port = listener.get("port").number(1).orElseThrow();
    ofBrokers("advertisedPort").forEach(advertised -> advertised.consume(Integer.toString(port)));
    balancers = withNames(isRendered ? balancers : balancers.port(port));
    balancers =
        balancers.addresses(
            ofBrokers("loadBalancerIP").stream()
                .map(ResourceField::required)
                .toArray(String[]::new));
    balancers = option("externalTrafficPolicy").consume("Local") ? balancers.local() : balancers;
    return option("allocateLoadBalancerNodePorts").consume("false")
        ? balancers.withoutNodePorts()
        : balancers;
  }

  /** Adds the advertised hosts, the bootstrap load balancer and the annotations. */
  private LoadBalancerPerBroker withNames(LoadBalancerPerBroker unnamed) {
    List<ResourceField> hosts = ofBrokers("advertisedHost");
    LoadBalancerPerBroker balancers =
        hostTemplate()
            .or(() -> template(hosts))
            .map(unnamed::hostTemplate)
            .orElseGet(() ->
                hosts.isEmpty()
                    ? unnamed
                    : unnamed.hosts(
                        hosts.stream().map(ResourceField::required).toArray(String[]::new)));
    boolean hasBootstrap = hasBootstrapLoadBalancer();
    balancers = hasBootstrap ? bootstrapLoadBalancer(balancers) : balancers;
    List<ResourceField> annotations = ofBrokers("annotations");
    Map<String, String> ofAll =
        annotations.isEmpty()
            ? Map.of()
            : common(hasBootstrap ? withBootstrap("annotations") : annotations);
    for (String key :
        annotations.isEmpty() ? Set.<String>of() : annotations.get(0).entries().keySet()) {
      List<ResourceField> values = annotations.stream().map(ofBroker -> ofBroker.get(key)).toList();
      Optional<String> ofBroker = brokerAnnotation(values, hosts);
      if (ofAll.containsKey(key)) {
        balancers = balancers.annotation(key, ofAll.get(key));
      } else if (ofBroker.isPresent()) {
        values.forEach(ResourceField::skip);
        balancers = balancers.brokerAnnotation(key, ofBroker.get());
      }
    }
    for (Map.Entry<String, ResourceField> own :
        option("bootstrap").get("annotations").entries().entrySet()) {
      if (hasBootstrap && !ofAll.containsKey(own.getKey())) {
        balancers = balancers.bootstrapAnnotation(own.getKey(), own.getValue().required());
      }
    }
    return balancers;
  }

  /**
   * Checks whether the listener asks for a bootstrap load balancer, and doesn't only get it by
   * default.
   */
  private boolean hasBootstrapLoadBalancer() {
    ResourceField bootstrap = option("bootstrap");
    return !option("createBootstrapService").is("false")
        && (option("createBootstrapService").is("true")
            || bootstrapHost(listener).isPresent()
            || bootstrap.get("loadBalancerIP").exists()
            || !bootstrap.get("annotations").entries().isEmpty());
  }

  private LoadBalancerPerBroker bootstrapLoadBalancer(LoadBalancerPerBroker plain) {
    option("createBootstrapService").skip();
    LoadBalancerPerBroker balancers =
        option("bootstrap").get("loadBalancerIP").as(plain::bootstrapAddress).orElse(plain);
    return bootstrapHost(listener)
        .map(host -> balancers.bootstrap(host.required()))
        .orElseGet(
            () -> balancers.bootstrapAddress().isPresent() ? balancers : balancers.withBootstrap());
  }

  private Optional<String> brokerAnnotation(List<ResourceField> values, List<ResourceField> hosts) {
    if (!hosts.isEmpty()
        && IntStream.range(0, hosts.size())
            .allMatch(i -> values.get(i).hasContentOf(hosts.get(i)))) {
      return Optional.of(LoadBalancerPerBroker.HOST);
    }
    return values.stream().allMatch(values.get(0)::hasContentOf)
        ? values.get(0).peek()
        : template(values);
  }

  /** Returns the DNS name of a listener's bootstrap load balancer: its last alternative name. */
  static Optional<ResourceField> bootstrapHost(ResourceField listener) {
    ResourceField options = listener.get("configuration");
    return options.get("bootstrap", "alternativeNames").items().stream()
        .reduce((earlier, last) -> last)
        .filter(name ->
            listener.get("type").is("loadbalancer")
                && !options.get("createBootstrapService").is("false"))
        .filter(name -> name.peek().orElse("").matches("[a-z0-9.-]*[a-z][a-z0-9.-]*"));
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
