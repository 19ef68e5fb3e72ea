package dev.slipway.strimzi;

import static dev.slipway.strimzi.Json.object;
import static dev.slipway.strimzi.Json.when;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity.MutualTls;
import dev.slipway.exposure.GivenAddress;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.exposure.NodePortPerBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** Renders an element of {@code spec.kafka.listeners}. */
record ListenerRenderer(ClusterPlan plan, ListenerPlan listener) {
  /** The names that Kubernetes has for the addresses of its nodes. */
  static final Map<NodeAddressType, String> ADDRESS_TYPES =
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
            "bootstrap", object("alternativeNames", security.map(ListenerSecuritySpec::hosts)));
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
        configuration);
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
              "createBootstrapService", false,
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
                              "annotations",
                              balancers.annotations()))));
      return "loadbalancer";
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
