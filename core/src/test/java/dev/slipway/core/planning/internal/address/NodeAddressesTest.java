package dev.slipway.core.planning.internal.address;

import static dev.slipway.core.planning.Samples.NODE_PORT;
import static dev.slipway.core.planning.Samples.exposed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.facts.MachineFacts.State;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.plan.Advertised;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.planning.Samples;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/**
 * Tests the addresses of brokers when Kubernetes nodes are added, removed or changed. Brokers get
 * another address only if they have to.
 */
class NodeAddressesTest {
  private static final MachineFacts A = node("a", "10.0.0.1");
  private static final MachineFacts B = node("b", "10.0.0.2");
  private static final MachineFacts C = node("c", "10.0.0.3");

  private static MachineFacts node(String name, String address) {
    return MachineFacts.of(name, NodeAddressType.INTERNAL_IP, address);
  }

  private static MachineFacts nodeWithExternalIp(String name, String internal, String external) {
    return new MachineFacts(
        name,
        Map.of(
            NodeAddressType.INTERNAL_IP, List.of(internal),
            NodeAddressType.EXTERNAL_IP, List.of(external)),
        State.READY,
        Map.of(),
        List.of());
  }

  private static KubernetesFacts.Builder facts(MachineFacts... machines) {
    KubernetesFacts.Builder facts = KubernetesFacts.builder();
    List.of(machines).forEach(facts::machine);
    return facts;
  }

  /** Adds running brokers that advertise these hosts. */
  private static KubernetesFacts.Builder running(KubernetesFacts.Builder facts, String... hosts) {
    for (int broker = 0; broker < hosts.length; broker++) {
      String name = "kafka-broker-" + broker;
      facts.advertisedListener(
          name,
          "CLIENT://"
              + name
              + ".kafka:9092,INTERNAL://"
              + name
              + ".kafka:9091,EXTERNAL://"
              + bracketed(hosts[broker])
              + ":3109"
              + broker);
    }
    return facts;
  }

  private static List<String> hosts(KubernetesFacts.Builder facts) {
    return hosts(exposed(NODE_PORT), facts);
  }

  private static List<String> hosts(ClusterSpec spec, KubernetesFacts.Builder facts) {
    return Planner.plan(spec, facts.build()).brokers().stream()
        .map(broker -> ((Advertised.PortOfService) broker.listener("EXTERNAL").advertised()).host())
        .toList();
  }

  private static List<Problem> problems(KubernetesFacts.Builder facts) {
    return Samples.problems(exposed(NODE_PORT), facts.build());
  }

  private static MachineFacts inState(MachineFacts node, State state) {
    return new MachineFacts(node.name(), node.addresses(), state, node.labels(), node.taints());
  }

  private static MachineFacts labelled(MachineFacts node, String key, String value) {
    return new MachineFacts(
        node.name(), node.addresses(), node.state(), Map.of(key, value), List.of());
  }

  @Test
  void advertisesNodesOnWhichBrokersMayRun() {
    ClusterSpec pinned =
        exposed(NODE_PORT).toBuilder()
            .kafka(kafka -> kafka.placement(placement -> placement.nodeSelector("pool", "kafka")))
            .build();

    assertThat(hosts(pinned, facts(A, B, labelled(C, "pool", "kafka")))).containsOnly("10.0.0.3");
  }

  @Test
  void replacesAddressByOwnNodeOrOneInItsZone() {
    String zone = "topology.kubernetes.io/zone";
    KubernetesFacts.Builder facts =
        facts(
                labelled(A, zone, "one"),
                labelled(B, zone, "two"),
                labelled(C, zone, "two"),
                inState(labelled(node("d", "10.0.0.4"), zone, "one"), State.CORDONED))
            .placement("kafka-broker-0", "c")
            .placement("kafka-broker-1", "d")
            .placement("kafka-broker-2", "b");

    assertThat(hosts(running(facts, "10.0.0.8", "10.0.0.9", "10.0.0.1")))
        .containsExactly("10.0.0.3", "10.0.0.1", "10.0.0.1");
  }

  @Test
  void skipsCordonedAndNotReadyNodes() {
    assertThat(hosts(facts(A, inState(B, State.NOT_READY), inState(C, State.CORDONED))))
        .containsExactly("10.0.0.1", "10.0.0.1", "10.0.0.1");
    assertThat(problems(facts(inState(A, State.NOT_READY), inState(B, State.CORDONED))))
        .singleElement()
        .satisfies(problem -> {
          assertThat(problem.code()).isEqualTo(ProblemCode.NODE_ADDRESS_UNKNOWN);
          assertThat(problem.value()).isEqualTo("a: not ready, b: cordoned");
        });
  }

  @Test
  void keepsAddressesWhenNodesChange() {
    MachineFacts first = node("0", "10.0.0.9");
    assertThat(hosts(running(facts(first, A, B, C), "10.0.0.1", "10.0.0.2", "10.0.0.3")))
        .containsExactly("10.0.0.1", "10.0.0.2", "10.0.0.3");
    KubernetesFacts.Builder degraded =
        running(
            facts(first, A, inState(B, State.NOT_READY), inState(C, State.CORDONED)),
            "10.0.0.1",
            "10.0.0.2",
            "10.0.0.3");
    assertThat(hosts(degraded)).containsExactly("10.0.0.1", "10.0.0.2", "10.0.0.3");
    assertThat(problems(degraded))
        .singleElement()
        .satisfies(problem -> {
          assertThat(problem.code()).isEqualTo(ProblemCode.NODE_NOT_READY);
          assertThat(problem.value()).isEqualTo("10.0.0.2 of b, which is not ready");
        });
  }

  @Test
  void reassignsOnlyAddressesOfRemovedNodes() {
    assertThat(
            hosts(running(facts(A, C, node("d", "10.0.0.4")), "10.0.0.1", "10.0.0.2", "10.0.0.3")))
        .containsExactly("10.0.0.1", "10.0.0.4", "10.0.0.3");
    assertThat(hosts(running(facts(A, C), "10.0.0.2", "10.0.0.1", "10.0.0.1")))
        .containsExactly("10.0.0.3", "10.0.0.1", "10.0.0.1");
  }

  @Test
  void keepsSecondaryAndIpv6Addresses() {
    MachineFacts multihomed =
        new MachineFacts(
            "a",
            Map.of(NodeAddressType.INTERNAL_IP, List.of("10.0.0.8", "10.0.0.1", "2001:db8::1")),
            State.READY,
            Map.of(),
            List.of());

    assertThat(hosts(running(facts(multihomed), "10.0.0.1", "10.0.0.8", "2001:db8::1")))
        .containsExactly("10.0.0.1", "10.0.0.8", "2001:db8::1");
  }

  @Test
  void keepsAddressesIfNodesCannotBeListed() {
    assertThat(hosts(running(facts(), "10.0.0.1", "10.0.0.2", "10.0.0.3")))
        .containsExactly("10.0.0.1", "10.0.0.2", "10.0.0.3");
  }

  @Test
  void doesNotMixPublicAndPrivateAddresses() {
    KubernetesFacts.Builder mixed =
        facts(
            nodeWithExternalIp("a", "10.0.0.1", "192.0.2.1"),
            nodeWithExternalIp("b", "10.0.0.2", "192.0.2.2"),
            C);

    assertThat(hosts(mixed)).containsExactly("192.0.2.1", "192.0.2.2", "192.0.2.1");
    assertThat(problems(mixed))
        .singleElement()
        .satisfies(problem -> {
          assertThat(problem.code()).isEqualTo(ProblemCode.NODE_ADDRESSES_DIFFER);
          assertThat(problem.value()).isEqualTo("no EXTERNAL_IP of c");
        });
  }

  @Test
  void keepsAdvertisedAddressType() {
    assertThat(
            hosts(
                running(
                    facts(A, nodeWithExternalIp("d", "10.0.0.4", "192.0.2.4")),
                    "10.0.0.1",
                    "10.0.0.2",
                    "10.0.0.1")))
        .containsExactly("10.0.0.1", "10.0.0.4", "10.0.0.1");
  }

  @Test
  void reportsMixedAddressTypes() {
    KubernetesFacts.Builder mixed =
        running(
            facts(
                inState(A, State.CORDONED),
                MachineFacts.of("d", NodeAddressType.EXTERNAL_IP, "192.0.2.4")),
            "10.0.0.1",
            "10.0.0.2",
            "10.0.0.1");

    assertThat(hosts(mixed)).containsExactly("10.0.0.1", "192.0.2.4", "10.0.0.1");
    assertThat(problems(mixed))
        .extracting(Problem::value)
        .containsExactly("10.0.0.1 (INTERNAL_IP), 192.0.2.4 (EXTERNAL_IP)");
  }

  @Test
  void changesAddressesWithPreferredType() {
    MachineFacts a = nodeWithExternalIp("a", "10.0.0.1", "192.0.2.1");
    ClusterSpec before = exposed(NODE_PORT);
    ClusterSpec now =
        exposed(
            new Samples.TestExposure(
                OptionalInt.empty(), new HostSource.OfNodes(NodeAddressType.INTERNAL_IP)));

    assertThat(
            hosts(now, running(facts(a), "192.0.2.1", "192.0.2.1", "192.0.2.1").deployed(before)))
        .containsOnly("10.0.0.1");
    assertThat(hosts(now, running(facts(a), "192.0.2.1", "192.0.2.1", "192.0.2.1").deployed(now)))
        .containsOnly("192.0.2.1");
  }

  private static String bracketed(String host) {
    return host.indexOf(':') >= 0 ? "[" + host + "]" : host;
  }
}
