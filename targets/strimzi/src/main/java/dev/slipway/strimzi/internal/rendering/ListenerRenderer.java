package dev.slipway.strimzi.internal.rendering;

import static dev.slipway.strimzi.internal.resource.Json.object;
import static dev.slipway.strimzi.internal.resource.Json.when;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.internal.network.NetworkPeers;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.NetworkPolicySpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity.MutualTls;
import dev.slipway.exposure.GivenAddress;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.exposure.NodePortPerBroker;
import dev.slipway.exposure.TlsPassthrough;
import dev.slipway.strimzi.internal.resource.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Renders an element of {@code spec.kafka.listeners}. */
public record ListenerRenderer(ClusterPlan plan, ListenerPlan listener) {
  /** The names that Kubernetes has for the addresses of its nodes. */
  public static final Map<NodeAddressType, String> ADDRESS_TYPES =
      Map.of(
          NodeAddressType.EXTERNAL_DNS,
          "ExternalDNS",
          NodeAddressType.EXTERNAL_IP,
          "ExternalIP",
          NodeAddressType.INTERNAL_DNS,
          "InternalDNS",
          NodeAddressType.INTERNAL_IP,
          "InternalIP",
          NodeAddressType.HOSTNAME,
          "Hostname");

  ObjectNode render() {
    Optional<ListenerSecuritySpec> security =
        plan.spec().security().map(secured -> secured.listener(listener.name()));
    ObjectNode configuration =
        object(
            "brokerCertChainAndKey",
                security
                    .flatMap(ListenerSecuritySpec::certificate)
                    .map(
                        secret ->
                            object(
                                "secretName", secret, "certificate", "tls.crt", "key", "tls.key")),
            "bootstrap", bootstrap(security.map(ListenerSecuritySpec::hosts).orElse(List.of())));
    String type =
        listener.exposure().map(exposure -> expose(exposure, configuration)).orElse("internal");
    return object(
        "name",
        listener.name(),
        "port",
        listener.port(),
        "type",
        type,
        "tls",
        listener.security().encrypts(),
        "authentication",
        object("type", authentication()),
        "configuration",
        configuration,
        "networkPolicyPeers",
        plan.spec().networkPolicies().map(this::peers));
  }

  /** Returns the options of the Service or route that leads to all brokers. */
  private ObjectNode bootstrap(List<String> certificateHosts) {
    Optional<String> host = listener.bootstrapAddress().map(Endpoint::host);
    ExposureSpec exposure = listener.exposure().orElse(null);
    if (exposure instanceof TlsPassthrough routes) {
      return object(
          "alternativeNames",
          certificateHosts,
          "host",
          host,
          "labels",
          routes.labels(),
          "annotations",
          routes.annotations());
    }
    return object(
        "alternativeNames",
        Stream.concat(certificateHosts.stream(), host.stream()).distinct().toList(),
        "annotations",
        exposure instanceof LoadBalancerPerBroker balancers && host.isPresent()
            ? balancers.annotationsOfBootstrap()
            : Map.of());
  }

  /** Returns the pods that the operator's NetworkPolicy admits; none if the listener is open. */
  private List<ObjectNode> peers(NetworkPolicySpec policies) {
    if (listener.audience() == ListenerPlan.Audience.BROKERS) {
      return List.of(
          object("podSelector", object("matchLabels", Names.of(plan.spec()).selector())));
    }
    return NetworkPeers.of(policies, listener).stream()
        .map(
            peer -> {
              ObjectNode selectors = object("podSelector", object("matchLabels", peer.podLabels()));
              // An empty selector matches all namespaces, a missing one only that of the cluster.
              selectors.set(
                  "namespaceSelector", object("matchLabels", NetworkPeers.namespaceSelector(peer)));
              return selectors;
            })
        .toList();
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
  private String expose(ExposureSpec exposure, ObjectNode configuration) {
    if (exposure instanceof NodePortPerBroker) {
      configuration.setAll(
          object(
              "preferredNodePortAddressType",
                  StrimziPlanner.nodeAddressType(listener)
                      .filter(type -> type != NodeAddressType.EXTERNAL_DNS)
                      .map(ADDRESS_TYPES::get),
              "brokers",
                  brokers(
                      (ordinal, share) ->
                          object(
                              "nodePort",
                              when(share.port().isPresent(), share.port().orElse(0)),
                              "advertisedHost",
                              share.advertised().hostWhenKnown()))));
      return "nodeport";
    }
    if (exposure instanceof LoadBalancerPerBroker balancers) {
      configuration.setAll(
          object(
              "createBootstrapService", listener.bootstrapAddress().isPresent(),
              "class", balancers.loadBalancerClass(),
              "loadBalancerSourceRanges", balancers.sourceRanges(),
              "externalTrafficPolicy", when(balancers.isLocal(), "Local"),
              "allocateLoadBalancerNodePorts", when(!balancers.hasNodePorts(), false),
              "brokers",
                  brokers(
                      (ordinal, share) ->
                          object(
                              "loadBalancerIP",
                              balancers.address(ordinal),
                              "advertisedHost",
                              share.advertised().hostWhenKnown(),
                              "annotations",
                              balancers.annotationsOfBroker(
                                  ordinal, plan.brokers().get(ordinal).id())))));
      return "loadbalancer";
    }
    if (exposure instanceof TlsPassthrough routes) {
      return passThrough(routes, configuration);
    }
    if (exposure instanceof GivenAddress) {
      configuration.setAll(
          object(
              "brokers",
              brokers(
                  (ordinal, share) ->
                      object(
                          "advertisedHost",
                          share.advertised().hostWhenKnown(),
                          "advertisedPort",
                          share.port().orElseThrow()))));
    }
    return listener.forwarded() ? "internal" : "cluster-ip";
  }

  private String passThrough(TlsPassthrough routes, ObjectNode configuration) {
    configuration.setAll(
        object(
            "class",
            routes.ingressClass(),
            "parentRefs",
            routes
                .gateway()
                .map(
                    name ->
                        List.of(
                            object(
                                "name",
                                name,
                                "namespace",
                                routes.gatewayNamespace(),
                                "sectionName",
                                routes.sectionName()))),
            "brokers",
            brokers(
                (ordinal, share) ->
                    object(
                        "host",
                        share.advertised().hostWhenKnown(),
                        "advertisedPort",
                        when(
                            share.port().orElseThrow() != TlsPassthrough.DEFAULT_PORT,
                            share.port().orElseThrow()),
                        "labels",
                        routes.labels(),
                        "annotations",
                        routes.annotations()))));
    return switch (routes.routeType()) {
      case TLS_ROUTE -> "tlsroute";
      case INGRESS -> "ingress";
      case OPENSHIFT_ROUTE -> "route";
    };
  }

  /** Renders the options of each broker that has any. */
  private List<ObjectNode> brokers(BiFunction<Integer, Allotment.Share, ObjectNode> options) {
    List<Allotment.Share> shares = listener.allotment().orElseThrow().shares();
    List<ObjectNode> brokers = new ArrayList<>();
    for (int ordinal = 0; ordinal < shares.size(); ordinal++) {
      ObjectNode ofBroker = options.apply(ordinal, shares.get(ordinal));
      if (!ofBroker.isEmpty()) {
        brokers.add(object("broker", plan.brokers().get(ordinal).id()).setAll(ofBroker));
      }
    }
    return brokers;
  }
}
