package dev.slipway.strimzi.internal.rendering;

import static dev.slipway.strimzi.internal.resource.Json.object;

import dev.slipway.core.internal.network.NetworkPeers;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.NetworkPolicySpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.exposure.GivenAddress;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.exposure.NodePortPerBroker;
import dev.slipway.exposure.TlsPassthrough;
import dev.slipway.strimzi.internal.resource.Json;
import dev.slipway.strimzi.internal.resource.Names;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Renders an element of {@code spec.kafka.listeners}. */
public record ListenerRenderer(ClusterPlan plan, ListenerPlan listener) {
  /** The names that Kubernetes has for the addresses of its nodes. */
  public static final Map<NodeAddressType, String> ADDRESS_TYPES =
      Map.of(
          NodeAddressType.EXTERNAL_DNS, "ExternalDNS",
          NodeAddressType.EXTERNAL_IP, "ExternalIP",
          NodeAddressType.INTERNAL_DNS, "InternalDNS",
          NodeAddressType.INTERNAL_IP, "InternalIP",
          NodeAddressType.HOSTNAME, "Hostname");

  Json render() {
    Optional<ListenerSecuritySpec> security =
        plan.spec().security().map(secured -> secured.listener(listener.name()));
    Optional<Json> certificate =
        security
            .flatMap(ListenerSecuritySpec::certificate)
            .map(name ->
                object("secretName", name).put("certificate", "tls.crt").put("key", "tls.key"));
    Json configuration =
        object("brokerCertChainAndKey", certificate)
            .put(
                "bootstrap",
                bootstrap(security.map(ListenerSecuritySpec::hosts).orElse(List.of())));
    String type =
        listener.exposure().map(exposure -> expose(exposure, configuration)).orElse("internal");
    return object("name", listener.name())
        .put("port", listener.port())
        .put("type", type)
        .put("tls", listener.security().encrypts())
        .put("authentication", object("type", authentication()))
        .put("configuration", configuration)
        .put("networkPolicyPeers", plan.spec().networkPolicies().map(this::peers));
  }

  /** Returns the options of the Service or route that leads to all brokers. */
  private Json bootstrap(List<String> certificateHosts) {
    Optional<String> host = listener.allotment().flatMap(given -> given.needs().bootstrapHost());
    ExposureSpec exposure = listener.exposure().orElse(null);
    if (exposure instanceof TlsPassthrough routes) {
      return object("alternativeNames", certificateHosts)
          .put("host", host)
          .put("labels", routes.labels())
          .put("annotations", routes.annotations());
    }
    Stream<String> hosts =
        exposure instanceof NodePortPerBroker ? hostsOfBootstrapPort() : host.stream();
    Json options =
        object(
            "alternativeNames",
            Stream.concat(certificateHosts.stream(), hosts).distinct().toList());
    if (exposure instanceof NodePortPerBroker) {
      return options.put(
          "nodePort", listener.allotment().orElseThrow().needs().bootstrapNodePort());
    }
    return exposure instanceof LoadBalancerPerBroker balancers && hasBootstrapService()
        ? options
            .put("annotations", balancers.annotationsOfBootstrap())
            .put("loadBalancerIP", balancers.bootstrapAddress())
        : options;
  }

  /** Returns the hosts that each certificate needs. The operator gives a broker only its own. */
  private Stream<String> hostsOfBootstrapPort() {
    boolean differ =
        IntStream.range(0, plan.brokers().size()).mapToObj(this::host).distinct().count() > 1;
    return differ && listener.security().encrypts()
        ? listener.bootstrapAddresses().stream().map(Endpoint::host)
        : Stream.empty();
  }

  private boolean hasBootstrapService() {
    return listener.allotment().flatMap(Allotment::bootstrap).isPresent();
  }

  /** Returns the pods that the operator's NetworkPolicy admits; none if the listener is open. */
  private List<Json> peers(NetworkPolicySpec policies) {
    if (listener.audience() == ListenerPlan.Audience.BROKERS) {
      return List.of(
          object("podSelector", object("matchLabels", Names.of(plan.spec()).selector())));
    }
    List<Json> peers = new ArrayList<>();
    for (var peer : NetworkPeers.of(policies, listener)) {
      Json selectors = object("podSelector", object("matchLabels", peer.podLabels()));
      Json namespaces = object("matchLabels", NetworkPeers.namespaceSelector(peer));
      // An empty selector matches all namespaces, a missing one only that of the cluster.
      selectors.node().set("namespaceSelector", namespaces.node());
      peers.add(selectors);
    }
    return Collections.unmodifiableList(peers);
  }

  private Optional<String> authentication() {
    if (listener.security().accepts(Authentication.NONE)) {
      return Optional.empty();
    }
    return Optional.of(
        UserRenderer.type(
            listener.security() instanceof MutualTls
                ? Authentication.MUTUAL_TLS
                : Authentication.SCRAM_SHA_512));
  }

  /** Adds the options of an exposure to the configuration, and returns the type of the listener. */
  private String expose(ExposureSpec exposure, Json configuration) {
    if (exposure instanceof NodePortPerBroker) {
      Optional<String> preferred =
          StrimziPlanner.nodeAddressType(listener)
              .filter(type -> type != NodeAddressType.EXTERNAL_DNS)
              .map(ADDRESS_TYPES::get);
      configuration.put("preferredNodePortAddressType", preferred);
      putBrokers(configuration, i -> object("nodePort", port(i)).put("advertisedHost", host(i)));
      return "nodeport";
    }
    if (exposure instanceof LoadBalancerPerBroker balancers) {
      configuration
          .put("createBootstrapService", hasBootstrapService())
          .put("class", balancers.loadBalancerClass())
          .put("loadBalancerSourceRanges", balancers.sourceRanges())
          .putIf(balancers.isLocal(), "externalTrafficPolicy", "Local")
          .putIf(!balancers.hasNodePorts(), "allocateLoadBalancerNodePorts", false);
      putBrokers(
          configuration,
          i ->
              object("loadBalancerIP", balancers.address(i))
                  .put("advertisedHost", host(i))
                  .put(
                      "annotations", balancers.annotationsOfBroker(i, plan.brokers().get(i).id())));
      return "loadbalancer";
    }
    if (exposure instanceof TlsPassthrough routes) {
      return passThrough(routes, configuration);
    }
    if (exposure instanceof GivenAddress) {
      putBrokers(
          configuration, i -> object("advertisedHost", host(i)).put("advertisedPort", port(i)));
    }
    return listener.forwarded() ? "internal" : "cluster-ip";
  }

  private String passThrough(TlsPassthrough routes, Json configuration) {
    Json gateway =
        object("name", routes.gateway())
            .put("namespace", routes.gatewayNamespace())
            .put("sectionName", routes.sectionName());
    configuration
        .put("class", routes.ingressClass())
        .putIf(routes.gateway().isPresent(), "parentRefs", List.of(gateway));
    putBrokers(
        configuration,
        i ->
            object("host", host(i))
                .putIf(port(i).getAsInt() != TlsPassthrough.DEFAULT_PORT, "advertisedPort", port(i))
                .put("labels", routes.labels())
                .put("annotations", routes.annotations()));
    return switch (routes.routeType()) {
      case TLS_ROUTE -> "tlsroute";
      case INGRESS -> "ingress";
      case OPENSHIFT_ROUTE -> "route";
    };
  }

  /** Adds the options of each broker that has any. The function takes the ordinal. */
  private void putBrokers(Json configuration, IntFunction<Json> options) {
    List<Json> brokers = new ArrayList<>();
    for (int ordinal = 0; ordinal < plan.brokers().size(); ordinal++) {
      Json ofBroker = options.apply(ordinal);
      if (!ofBroker.node().isEmpty()) {
        brokers.add(object("broker", plan.brokers().get(ordinal).id()).putAll(ofBroker));
      }
    }
    configuration.put("brokers", brokers);
  }

  private Optional<String> host(int ordinal) {
    return listener.allotment().orElseThrow().shares().get(ordinal).advertised().hostWhenKnown();
  }

  private OptionalInt port(int ordinal) {
    return listener.allotment().orElseThrow().shares().get(ordinal).port();
  }
}
