package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.clusterIpPerBroker;
import static dev.slipway.exposure.Exposures.portForward;
import static dev.slipway.mesh.istio.Istio.istio;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.NetworkPolicySpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.TrafficEdge;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.it.kubernetes.NetworkPolicyEvaluator.Peer;
import dev.slipway.it.plan.ThreeKubernetesNodes;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which connections the rendered NetworkPolicies allow. */
class NetworkPoliciesTest {
  private static final Pattern ADDRESS =
      Pattern.compile(
          "([a-z0-9-]+?)(?:-\\d+\\.[a-z0-9-]+)?\\.[a-z0-9-]+\\.svc\\.cluster\\.local((?::\\d+)+)");
  private static final Peer APPLICATION = Peer.pod("shop", Map.of("app", "till"));

  private static ClusterPlan plan(ClusterSpec spec) {
    return Planner.adopt(spec, ThreeKubernetesNodes.facts().build());
  }

  private static Manifests render(ClusterSpec spec) {
    return KubernetesRenderer.render(
        plan(spec), new ServerVersion(1, 34), ManifestCase.providers());
  }

  private static ClusterSpec restricted(ClusterSpec spec) {
    return spec.toBuilder().networkPolicies(NetworkPolicySpec.builder().build()).build();
  }

  /** Returns the specifications of all golden files, and of each stage of the migrations. */
  static List<Named<ClusterSpec>> specs() throws IOException {
    List<Named<ClusterSpec>> specs = new ArrayList<>();
    ManifestCase.all().forEach(one -> specs.add(Named.of(one.name(), one.spec())));
    try (Stream<Path> cases = Files.list(Path.of("src/test/resources/golden/plan"))) {
      for (Path folder : cases.sorted().toList()) {
        specs.add(
            Named.of(
                folder.getFileName().toString(),
                SpecJson.create().read(Files.readString(folder.resolve("spec.json")))));
      }
    }
    ClusterSpec zookeeper =
        cluster("orders").zookeeper(3).kafka(3).inNamespaces("zookeeper", "kafka").build();
    for (MigrationSpec.Phase phase : MigrationSpec.Phase.values()) {
      specs.add(
          Named.of(
              phase.name(),
              zookeeper.toBuilder()
                  .migration(new MigrationSpec(KraftSpec.builder().controllers(3).build(), phase))
                  .build()));
    }
    for (int stage = 1; stage <= SecuritySpec.MIGRATION_STAGES; stage++) {
      SecuritySpec security = SecuritySpec.builder().migrationStage(stage).build();
      for (ClusterSpec spec :
          List.of(
              zookeeper,
              cluster("orders").kraft(3).kafka(3).build(),
              cluster("orders").kraft().kafka(3).build())) {
        specs.add(
            Named.of(
                "stage " + stage + " to TLS, " + spec.quorum(),
                spec.toBuilder().security(security).build()));
      }
    }
    return specs;
  }

  @ParameterizedTest
  @MethodSource("specs")
  void allowsWhatNodesAndClientsNeedAndNothingElse(ClusterSpec specified) {
    ClusterSpec spec = restricted(specified);
    ClusterPlan plan = plan(spec);
    NetworkPolicyEvaluator network = new NetworkPolicyEvaluator(render(spec));

    assertAllowsConfiguredAddresses(plan, network);
    RenderContext names = new RenderContext(plan, new ServerVersion(1, 34));
    for (TrafficEdge edge : plan.traffic()) {
      if (edge.from() instanceof Party.Member from && edge.to() instanceof Party.Member to) {
        assertThat(
                network.allows(
                    network.pod(names.name(from)), network.pod(names.name(to)), edge.port()))
            .as("%s", edge)
            .isTrue();
      }
    }
    for (Peer pod : network.pods()) {
      Map<String, String> ofOtherCluster = new HashMap<>(pod.labels());
      ofOtherCluster.put(Labels.CLUSTER, "other");
      for (Peer other :
          List.of(
              Peer.EXTERNAL,
              APPLICATION,
              Peer.pod(pod.namespace(), ofOtherCluster),
              Peer.pod("other", pod.labels()))) {
        assertThat(pod.ports().stream().filter(port -> network.allows(other, pod, port)))
            .as("%s from %s", pod.name(), other)
            .containsExactlyInAnyOrderElementsOf(publicPorts(plan, pod));
      }
    }
  }

  /** Checks the addresses in the configuration files, which don't come from the traffic graph. */
  private static void assertAllowsConfiguredAddresses(
      ClusterPlan plan, NetworkPolicyEvaluator network) {
    int checked = 0;
    for (WorkloadPlan workload : plan.workloads()) {
      List<String> addresses = new ArrayList<>();
      workload
          .nodes()
          .get(0)
          .config()
          .values()
          .forEach((key, value) -> {
            if (key.matches("zookeeper\\.connect|server\\.\\d+|controller\\.quorum\\..*")) {
              addresses.add(value);
            }
          });
      workload
          .nodes()
          .get(0)
          .config()
          .value("inter.broker.listener.name")
          .ifPresent(
              name -> addresses.add(plan.brokers().get(0).listener(name).advertised().toString()));
      for (Matcher address = ADDRESS.matcher(String.join(",", addresses)); address.find(); ) {
        for (String port : address.group(2).substring(1).split(":", -1)) {
          assertThat(
                  network.allows(
                      network.pod(workload.name()),
                      network.pod(address.group(1)),
                      Integer.parseInt(port)))
              .as("%s to %s", workload.name(), address.group())
              .isTrue();
          checked++;
        }
      }
    }
    assertThat(checked).isPositive();
  }

  /**
   * Returns the ports for clients, those that the specification exposes, and that of Prometheus.
   */
  private static List<Integer> publicPorts(ClusterPlan plan, Peer pod) {
    Set<Integer> ports = new HashSet<>();
    if (pod.name().endsWith("-broker")) {
      plan.listeners().stream()
          .filter(listener -> listener.audience() != ListenerPlan.Audience.BROKERS)
          .forEach(listener -> ports.add(listener.port()));
    }
    plan.entrances().stream()
        .filter(exposed -> !exposed.needs().forwarded())
        .flatMap(exposed -> exposed.gates().stream())
        .filter(exposed -> exposed.pod().startsWith(pod.name()))
        .forEach(exposed -> ports.add(exposed.port()));
    return pod.ports().stream()
        .filter(port -> ports.contains(port) || pod.name().endsWith("-prometheus"))
        .toList();
  }

  @Test
  void restartsNoPod() {
    ClusterSpec spec = ManifestCase.MEASURED.spec();

    assertThat(render(restricted(spec)).objects(StatefulSet.class))
        .containsExactlyElementsOf(render(spec).objects(StatefulSet.class).toList());
  }

  @Test
  void admitsOnlyNamedClientsAndScrapers() {
    NetworkPolicyEvaluator network =
        new NetworkPolicyEvaluator(ManifestCase.NETWORK_POLICIES.manifests());
    Peer broker = network.pod("kafka-broker");
    Peer prometheus =
        new Peer("prometheus", "any", Map.of("team", "monitoring"), Map.of(), List.of());

    assertThat(open(network, APPLICATION, broker)).containsExactly(9092, 9094);
    assertThat(open(network, Peer.pod("any", Map.of("kafka", "client")), broker))
        .containsExactly(9092, 9094);
    assertThat(open(network, network.pod("kafka-lag-exporter"), broker))
        .containsExactly(9092, 9094);
    assertThat(open(network, prometheus, broker)).containsExactly(9094, 9404);
    assertThat(
            List.of(
                Peer.EXTERNAL, Peer.pod("shop", Map.of()), Peer.pod("any", APPLICATION.labels())))
        .allSatisfy(other -> assertThat(open(network, other, broker)).containsExactly(9094));
    assertThat(open(network, prometheus, network.pod("kafka-zookeeper")))
        .hasSize(1)
        .doesNotContain(2181);
    assertThat(open(network, prometheus, network.pod("kafka-lag-exporter"))).hasSize(1);
  }

  @Test
  void restrictsForwardedPortsLikeTheListenerOfClients() {
    NetworkPolicyEvaluator network =
        new NetworkPolicyEvaluator(
            render(
                cluster("orders")
                    .kraft()
                    .kafka(1)
                    .expose("local", portForward())
                    .expose("routed", clusterIpPerBroker())
                    .networkPolicies(p ->
                        p.client(c -> c.namespace("shop"))
                            .client(c -> c.listener("routed").namespace("proxies")))
                    .build()));
    Peer broker = network.pod("orders-broker");

    assertThat(open(network, APPLICATION, broker)).containsExactly(9092, 9094);
    assertThat(open(network, Peer.pod("proxies", Map.of()), broker)).containsExactly(9095);
    assertThat(open(network, Peer.pod("other", Map.of()), broker)).isEmpty();
  }

  @Test
  void admitsTheNamespacesOfScrapersAndTheTunnelOfAMesh() {
    NetworkPolicyEvaluator network =
        new NetworkPolicyEvaluator(
            render(
                cluster("orders")
                    .kraft()
                    .kafka(1)
                    .monitoring(m -> m.scrapedBy("prometheus", "monitoring"))
                    .networkPolicies()
                    .mesh(istio().ambient())
                    .build()));
    Peer broker = network.pod("orders-broker");

    assertThat(open(network, Peer.pod("monitoring", Map.of()), broker)).containsExactly(9092, 9404);
    assertThat(network.allows(APPLICATION, broker, 15_008)).isTrue();
  }

  @Test
  void refusesNamesOfNamespacesBeforeKubernetes121() {
    ClusterPlan plan = ManifestCase.NETWORK_POLICIES.plan();

    assertThatThrownBy(() ->
            KubernetesRenderer.render(plan, new ServerVersion(1, 20), ManifestCase.providers()))
        .hasMessageContainingAll(
            "networkPolicies", "Kubernetes 1.21 or later", "namespaceLabel(...)");
  }

  private static List<Integer> open(NetworkPolicyEvaluator network, Peer from, Peer to) {
    return to.ports().stream().filter(port -> network.allows(from, to, port)).sorted().toList();
  }
}
