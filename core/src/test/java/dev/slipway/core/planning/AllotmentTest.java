package dev.slipway.core.planning;

import static dev.slipway.core.planning.Samples.KUBERNETES;
import static dev.slipway.core.planning.Samples.NODE_PORT;
import static dev.slipway.core.planning.Samples.cluster;
import static dev.slipway.core.planning.Samples.exposed;
import static dev.slipway.core.planning.Samples.listener;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.internal.listener.ListenerNeeds;
import dev.slipway.core.internal.plan.ClientNamespaces;
import dev.slipway.core.model.BootstrapAlias;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureNeeds.ForwardedPort;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.plan.AddressSource;
import dev.slipway.core.plan.Advertised;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.Allotment.Share;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.planning.Samples.StubExposure;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AllotmentTest {
  private static Allotment of(ClusterSpec spec) {
    return Planner.plan(spec, KUBERNETES).listener("external").allotment().orElseThrow();
  }

  @Test
  void readsRequirementsOfExposureOnce() {
    AtomicInteger calls = new AtomicInteger();
    ExposureSpec counting =
        new ExposureSpec() {
          @Override
          public String kind() {
            return "counting";
          }

          @Override
          public ExposureNeeds needs() {
            calls.incrementAndGet();
            return NODE_PORT.needs();
          }
        };

    assertThat(of(exposed(counting)).shares()).hasSize(3);
    assertThat(calls).hasValue(1);
  }

  @Test
  void assignsServicePortAndAddressToEachBroker() {
    assertThat(of(exposed(NODE_PORT.from(30_100).host("kafka.example.com"))))
        .extracting(given -> given.shares().get(2))
        .isEqualTo(
            new Share(
                Optional.of("kafka-broker-2-external"),
                OptionalInt.of(30_102),
                new Advertised.Known(
                    new Endpoint("kafka.example.com", 30_102), AddressSource.GIVEN_HOST)));
  }

  @Test
  void advertisesServicesInClientNamespace() {
    ClusterSpec spec =
        exposed(
            new StubExposure(
                new ExposureNeeds.AliasOfOwn(
                    "shop", List.of(new BootstrapAlias("old-kafka", OptionalInt.of(9_092))))));

    assertThat(of(spec).shares().get(2))
        .isEqualTo(
            new Share(
                Optional.of("kafka-broker-2-external"),
                OptionalInt.of(9_094),
                new Advertised.Known(
                    new Endpoint("kafka-broker-2-external.shop.svc.cluster.local", 9_094),
                    AddressSource.SERVICE_NAME)));
    assertThat(ClientNamespaces.of(Planner.plan(spec, KUBERNETES))).containsExactly("shop");
    assertThat(ClientNamespaces.of(Planner.plan(exposed(NODE_PORT), KUBERNETES))).isEmpty();
  }

  @Test
  void advertisesClusterDnsForForwardedPorts() {
    ExposureSpec fixed = new StubExposure(new ForwardedPort(OptionalInt.of(19_092)));
    ExposureSpec chosen = new StubExposure(new ForwardedPort(OptionalInt.empty()));

    assertThat(of(exposed(fixed)))
        .extracting(given -> given.shares().get(2))
        .isEqualTo(
            new Share(
                Optional.empty(),
                OptionalInt.of(19_094),
                new Advertised.Known(
                    new Endpoint("kafka-broker-2.kafka-broker.kafka.svc.cluster.local", 9_094),
                    AddressSource.CLUSTER_DNS)));
    assertThat(of(exposed(chosen)).shares())
        .extracting(Share::port)
        .containsOnly(OptionalInt.empty());
    assertThat(Planner.plan(exposed(chosen), KUBERNETES).complete()).isTrue();
  }

  @Test
  void leavesNodePortEmptyUntilAssigned() {
    assertThat(of(exposed(NODE_PORT)).shares())
        .extracting(Share::port)
        .containsOnly(OptionalInt.empty());
  }

  /** Tests mapped ports. Docker maps them if the Kubernetes node is a container. */
  @Test
  void advertisesMappedNodePorts() {
    KubernetesFacts container =
        KubernetesFacts.builder()
            .machine(MachineFacts.of("k3s", NodeAddressType.INTERNAL_IP, "172.17.0.2"))
            .mappedNodePort(30_000, "docker.example.com:49152")
            .mappedNodePort(30_001, "docker.example.com:49153")
            .mappedNodePort(30_002, "docker.example.com:49154")
            .takenNodePorts(Set.of(30_000, 30_002))
            .assignedNodePort("kafka-broker-0-external", 30_002)
            .build();

    assertThat(Planner.plan(exposed(NODE_PORT), container).listener("external").allotment())
        .hasValueSatisfying(given ->
            assertThat(given.shares())
                .extracting(Share::port, Share::advertised)
                .containsExactly(
                    tuple(OptionalInt.of(30_002), mapped(49_154)),
                    tuple(OptionalInt.of(30_001), mapped(49_153)),
                    tuple(
                        OptionalInt.empty(),
                        new Advertised.PortOfService(
                            "172.17.0.2", "kafka-broker-2-external", AddressSource.NODE_ADDRESS))));
  }

  private static Advertised mapped(int port) {
    return new Advertised.Known(
        new Endpoint("docker.example.com", port), AddressSource.MAPPED_PORT);
  }

  /** Tests a changed listener, which is open at the same time as the previous one for a while. */
  @Test
  void keepsPortsOfRunningListeners() {
    KubernetesFacts running =
        KubernetesFacts.builder()
            .listenerPort("CLIENT", 9_092)
            .listenerPort("INTERNAL", 9_093)
            .listenerPort("OLD", 9_094)
            .listenerPort("EXTERNAL", 9_097)
            .build();

    assertThat(port(running, "external")).isEqualTo(9_097);
    assertThat(port(running, "new")).isEqualTo(9_095);
    assertThat(port(KubernetesFacts.builder().build(), "new")).isEqualTo(9_094);
  }

  private static int port(KubernetesFacts facts, String name) {
    ClusterSpec spec = cluster(cluster -> cluster.listener(listener(name, NODE_PORT.host("h"))));
    return Planner.plan(spec, facts).listener(name).port();
  }

  @Test
  void listsRequirementsOfListeners() {
    ListenerNeeds nodeAddresses = ListenerNeeds.of(exposed(NODE_PORT));
    ListenerNeeds fixedAddress = ListenerNeeds.of(exposed(NODE_PORT.from(30_100).host("h")));

    assertThat(nodeAddresses.machines()).isTrue();
    assertThat(nodeAddresses.namedPorts()).isEmpty();
    assertThat(nodeAddresses.chosenPorts()).isEqualTo(1);
    assertThat(fixedAddress.machines()).isFalse();
    assertThat(fixedAddress.namedPorts()).containsExactly(30_100, 30_101, 30_102);
    assertThat(fixedAddress.chosenPorts()).isZero();
    assertThat(fixedAddress.of("external").orElseThrow().hostSource())
        .contains(new HostSource.OneForAll("h"));
    assertThat(fixedAddress.of("other")).isEmpty();
  }
}
