package dev.slipway.strimzi;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.problem.Problem;
import dev.slipway.strimzi.internal.rendering.StrimziPlanner;
import dev.slipway.strimzi.internal.resource.ApiVersion;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the listeners for TLS passthrough, DNS names of load balancers and NetworkPolicies. */
class HostNamesTest {
  private static JsonNode listener(ClusterSpec spec, String name) {
    HasMetadata kafka =
        StrimziResources.manifests(spec, StrimziApi.V1).objects().stream()
            .filter(object -> object.getKind().equals("Kafka"))
            .findFirst()
            .orElseThrow();
    for (JsonNode listener : new ObjectMapper().valueToTree(kafka).at("/spec/kafka/listeners")) {
      if (listener.path("name").asText().equals(name)) {
        return listener;
      }
    }
    throw new AssertionError("no listener " + name);
  }

  private static void assertJson(JsonNode actual, String expected) throws IOException {
    ObjectMapper json = new ObjectMapper();
    assertThat(json.readTree(actual.toString()))
        .isEqualTo(json.readTree(expected.replace('\'', '"')));
  }

  @Test
  void mapsRoutes() throws IOException {
    JsonNode gateway = listener(Specs.withGateway(), "external");
    JsonNode ingress = listener(Specs.withHostNames(), "ingress");

    assertThat(List.of(gateway, ingress, listener(Specs.withHostNames(), "router")))
        .extracting(listener -> listener.path("type").asText())
        .containsExactly("tlsroute", "ingress", "route");
    assertJson(
        gateway.path("configuration"),
"""
{'bootstrap': {'host': 'a.example.com'},
 'parentRefs': [{'name': 'public', 'namespace': 'gateways', 'sectionName': 'kafka'}],
 'brokers': [{'broker': 0, 'host': 'b0.a.example.com'}]}
""");
    assertJson(
        ingress.path("configuration"),
"""
{'class': 'nginx',
 'bootstrap': {'host': 'a.example.com', 'labels': {'shard': 'private'}, 'annotations': {'tier': 'internal'}},
 'brokers': [{'broker': 7, 'host': 'b7.a.example.com', 'advertisedPort': 8443,
   'labels': {'shard': 'private'}, 'annotations': {'tier': 'internal'}}]}
""");
  }

  @Test
  void mapsNamesOfLoadBalancers() throws IOException {
    ListenerPlan planned =
        StrimziPlanner.plan(
                Specs.withHostNames(), ApiVersion.V1, Optional.empty(), Optional.empty())
            .listener("lb");

    assertJson(
        listener(Specs.withHostNames(), "lb").path("configuration"),
"""
{'createBootstrapService': true,
 'bootstrap': {'alternativeNames': ['c.example.com'], 'annotations': {'name': 'c.example.com'}},
 'brokers': [{'broker': 7, 'advertisedHost': 'b7.c.example.com', 'annotations': {'name': 'b7.c.example.com'}}]}
""");
    assertThat(planned.bootstrapAddress()).contains(new Endpoint("c.example.com", planned.port()));
  }

  @Test
  void mapsBootstrapServices() throws IOException {
    ClusterSpec named =
        cluster("orders")
            .kraft()
            .kafka(2)
            .expose(nodePortPerBroker().hostTemplate("b{id}.example.com").bootstrapPort(30_990))
            .secured()
            .build();

    assertJson(
        listener(Specs.withHostNames(), "ports").path("configuration"),
        "{'bootstrap': {'nodePort': 30990}}");
    assertJson(
        listener(Specs.withHostNames(), "assigned").path("configuration"),
        "{'createBootstrapService': true}");
    assertJson(
        listener(Specs.withHostNames(), "fixed").path("configuration"),
        "{'createBootstrapService': true, 'bootstrap': {'loadBalancerIP': '192.0.2.9'}}");
    assertJson(
        listener(named, "external").at("/configuration/bootstrap"),
        "{'alternativeNames': ['b0.example.com', 'b1.example.com'], 'nodePort': 30990}");
  }

  @Test
  void mapsPeersOfNetworkPolicies() throws IOException {
    ClusterSpec spec = Specs.withHostNames();

    assertJson(
        listener(spec, "client").path("networkPolicyPeers"),
        "[{'namespaceSelector': {}, 'podSelector': {'matchLabels': {'app': 'till'}}}]");
    assertJson(
        listener(spec, "ingress").path("networkPolicyPeers"),
        "[{'namespaceSelector': {'matchLabels': {'kubernetes.io/metadata.name': 'proxies', 'team': 'network'}}}]");
    assertJson(
        listener(spec, "internal").path("networkPolicyPeers"),
        "[{'podSelector': {'matchLabels': {'strimzi.io/cluster': 'orders', 'strimzi.io/kind': 'Kafka'}}}]");
    assertThat(listener(spec, "lb").has("networkPolicyPeers")).isFalse();
  }

  @Test
  void refusesGatewaysOfOldVersionsAndScrapers() {
    ClusterSpec spec =
        cluster(Specs.withGateway())
            .monitoring(monitoring -> {})
            .networkPolicies(policies -> policies.scraper(peer -> peer.namespace("monitoring")))
            .build();

    assertThat(ManifestsTest.refusals(spec, StrimziApi.V1BETA2))
        .extracting(Problem::place)
        .containsExactly("listeners[external].exposure.gateway", "networkPolicies.scrapers");
  }
}
