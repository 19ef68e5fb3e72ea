package dev.slipway.exposure;

import static dev.slipway.exposure.Exposures.clusterIpPerBroker;
import static dev.slipway.exposure.Exposures.externalNames;
import static dev.slipway.exposure.Exposures.given;
import static dev.slipway.exposure.Exposures.givenTemplate;
import static dev.slipway.exposure.Exposures.hostPort;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.portForward;
import static dev.slipway.exposure.Exposures.sharedNodePort;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.facts.TargetFacts;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.BootstrapAlias;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.model.SpecKind;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ExposuresTest {
  private static final ExposureSpec[] WITH_DEFAULTS = {
    nodePortPerBroker(),
    hostPort(),
    sharedNodePort(),
    loadBalancerPerBroker(),
    clusterIpPerBroker(),
    externalNames("shop"),
    portForward(),
    given("a"),
    Exposures.tlsPassthrough("a.example.com", "b{id}.example.com").viaOpenShiftRouter()
  };

  @Test
  void findsExposuresByKind() {
    Map<String, Class<?>> found =
        ServiceLoader.load(SpecKind.class).stream()
            .map(ServiceLoader.Provider::get)
            .collect(Collectors.toMap(SpecKind::kind, SpecKind::type));

    assertThat(found).hasSameSizeAs(WITH_DEFAULTS);
    assertThat(WITH_DEFAULTS)
        .allSatisfy(
            exposure -> assertThat(found).containsEntry(exposure.kind(), exposure.getClass()));
  }

  static Stream<Arguments> needs() {
    return Stream.of(
        Arguments.of(
            hostPort().prefer(NodeAddressType.EXTERNAL_IP),
            new ExposureNeeds.PortOfOwnMachine(
                OptionalInt.empty(), Optional.of(NodeAddressType.EXTERNAL_IP))),
        Arguments.of(
            hostPort(), new ExposureNeeds.PortOfOwnMachine(OptionalInt.empty(), Optional.empty())),
        Arguments.of(
            hostPort().port(9_500),
            new ExposureNeeds.PortOfOwnMachine(OptionalInt.of(9_500), Optional.empty())),
        Arguments.of(
            sharedNodePort(), new ExposureNeeds.SharedNodePort(OptionalInt.empty(), Map.of())),
        Arguments.of(
            sharedNodePort().on("runapp", "kafka").on("disk", "ssd").port(31_980),
            new ExposureNeeds.SharedNodePort(
                OptionalInt.of(31_980), Map.of("runapp", "kafka", "disk", "ssd"))),
        Arguments.of(
            loadBalancerPerBroker(),
            new ExposureNeeds.LoadBalancerOfOwn(OptionalInt.empty(), 1, true)),
        Arguments.of(
            loadBalancerPerBroker().port(9_094).withoutNodePorts(),
            new ExposureNeeds.LoadBalancerOfOwn(OptionalInt.of(9_094), 0, false)),
        Arguments.of(clusterIpPerBroker(), new ExposureNeeds.ServiceOfOwn()),
        Arguments.of(externalNames("shop"), new ExposureNeeds.AliasOfOwn("shop", List.of())),
        Arguments.of(
            externalNames("shop").bootstrap("old-kafka", 9_092).bootstrap("events"),
            new ExposureNeeds.AliasOfOwn(
                "shop",
                List.of(
                    new BootstrapAlias("events", OptionalInt.empty()),
                    new BootstrapAlias("old-kafka", OptionalInt.of(9_092))))),
        Arguments.of(portForward(), new ExposureNeeds.ForwardedPort(OptionalInt.empty())),
        Arguments.of(
            portForward().from(19_092), new ExposureNeeds.ForwardedPort(OptionalInt.of(19_092))),
        Arguments.of(
            given("a"),
            new ExposureNeeds.GivenAddress(new HostSource.OneForAll("a"), OptionalInt.empty(), 0)),
        Arguments.of(
            given("a").from(9_100),
            new ExposureNeeds.GivenAddress(
                new HostSource.OneForAll("a"), OptionalInt.of(9_100), 1)),
        Arguments.of(
            given("a", "b").port(443),
            new ExposureNeeds.GivenAddress(
                new HostSource.OneEach(List.of("a", "b")), OptionalInt.of(443), 0)),
        Arguments.of(
            givenTemplate("b{id}.example.com"),
            new ExposureNeeds.GivenAddress(
                new HostSource.Template("b{id}.example.com"), OptionalInt.empty(), 0)));
  }

  @ParameterizedTest
  @MethodSource("needs")
  void returnsExpectedRequirements(ExposureSpec exposure, ExposureNeeds expected) {
    assertThat(exposure.needs()).isEqualTo(expected);
  }

  static Stream<Arguments> printedExposures() {
    return Stream.of(
        Arguments.of(hostPort(), "host-port"),
        Arguments.of(hostPort().port(9_500), "host-port{port(9500)}"),
        Arguments.of(sharedNodePort(), "shared-node-port"),
        Arguments.of(
            sharedNodePort().on("runapp", "kafka").port(31_980),
            "shared-node-port{port(31980), on(runapp, kafka)}"),
        Arguments.of(loadBalancerPerBroker(), "load-balancer-per-broker"),
        Arguments.of(
            loadBalancerPerBroker()
                .from(9_100)
                .annotation("a", "b")
                .loadBalancerClass("c")
                .sourceRange("10.0.0.0/8")
                .addresses("192.0.2.1")
                .sharing(AddressSharing.CILIUM)
                .local()
                .withoutNodePorts(),
            "load-balancer-per-broker{from(9100), annotation(a, b), loadBalancerClass(c),"
                + " sourceRange(10.0.0.0/8), addresses(192.0.2.1), sharing(CILIUM), local(),"
                + " withoutNodePorts()}"),
        Arguments.of(clusterIpPerBroker(), "cluster-ip-per-broker"),
        Arguments.of(externalNames("shop"), "external-names{in(shop)}"),
        Arguments.of(
            externalNames("shop").bootstrap("old-kafka", 9_092).bootstrap("events"),
            "external-names{in(shop), bootstrap(old-kafka, 9092), bootstrap(events)}"),
        Arguments.of(portForward(), "port-forward"),
        Arguments.of(portForward().from(19_092), "port-forward{from(19092)}"),
        Arguments.of(given("a"), "given{host(a)}"),
        Arguments.of(given("a", "b").port(443), "given{hosts(a, b), port(443)}"),
        Arguments.of(given("a").from(9_100), "given{host(a), from(9100)}"));
  }

  @ParameterizedTest
  @MethodSource("printedExposures")
  void printsOptionsLikeMethodCalls(ExposureSpec exposure, String expected) {
    assertThat(exposure).hasToString(expected);
  }

  @ParameterizedTest
  @MethodSource("printedExposures")
  void readsWrittenJson(ExposureSpec exposure) {
    SpecJson json = SpecJson.create();
    ClusterSpec spec =
        ClusterSpec.builder()
            .zookeeper(zookeeper -> zookeeper.servers(1))
            .kafka(kafka -> kafka.brokers(2))
            .listener(ListenerSpec.of(exposure))
            .build();

    assertThat(json.read(json.write(spec))).isEqualTo(spec);
  }

  @Test
  void usesDefaultsIfJsonHasOnlyKind() {
    for (ExposureSpec exposure : WITH_DEFAULTS) {
      if (exposure instanceof GivenAddress
          || exposure instanceof ExternalNames
          || exposure instanceof TlsPassthrough) {
        continue;
      }
      ClusterSpec spec =
          SpecJson.create()
              .read(
                  """
                  {"apiVersion": "slipway.dev/v1", "spec": {
                    "quorum": {"kind": "zookeeper", "servers": 1},
                    "kafka": {"brokers": 2},
                    "listeners": [{"exposure": {"kind": "%s"}}]}}
                  """
                      .formatted(exposure.kind()));

      assertThat(spec.listeners().get(0).exposure()).isEqualTo(exposure);
    }
  }

  @Test
  void ignoresOrderOfOptions() {
    assertThat(sharedNodePort().port(31_980).on("a", "b"))
        .isEqualTo(sharedNodePort().on("a", "b").port(31_980))
        .hasSameHashCodeAs(sharedNodePort().on("a", "b").port(31_980))
        .isNotEqualTo(sharedNodePort().port(31_980));
    assertThat(hostPort().port(9_500))
        .isEqualTo(hostPort().port(9_500))
        .hasSameHashCodeAs(hostPort().port(9_500))
        .isNotEqualTo(hostPort());
    assertThat(given("a").port(443))
        .isEqualTo(given("a").port(443))
        .hasSameHashCodeAs(given("a").port(443))
        .isNotEqualTo(given("a").from(443));
    assertThat(portForward().from(19_092))
        .isEqualTo(portForward().from(19_092))
        .hasSameHashCodeAs(portForward().from(19_092))
        .isNotEqualTo(portForward());
    assertThat(clusterIpPerBroker()).isEqualTo(clusterIpPerBroker()).isNotEqualTo(hostPort());
    assertThat(externalNames("shop").bootstrap("a").bootstrap("b"))
        .isEqualTo(externalNames("shop").bootstrap("b").bootstrap("a"))
        .hasSameHashCodeAs(externalNames("shop").bootstrap("b").bootstrap("a"))
        .isNotEqualTo(externalNames("shop").bootstrap("a").bootstrap("b", 9_092))
        .isNotEqualTo(externalNames("apps").bootstrap("a").bootstrap("b"));
  }

  static Stream<Arguments> refusals() {
    return Stream.of(
        refusal(() -> hostPort().port(0), "host port: 0 (expected: 1-65535)"),
        refusal(
            () -> hostPort().port(9_500).port(9_501),
            "host port is set twice, to 9500 and to 9501. Set it only once."),
        refusal(() -> sharedNodePort().port(65_536), "shared node port: 65536 (expected: 1-65535)"),
        refusal(
            () -> sharedNodePort().port(31_980).port(31_981),
            "shared node port is set twice, to 31980 and to 31981. Set it only once."),
        refusal(
            () -> sharedNodePort().on("runapp", "kafka").on("runapp", "other"),
            "node label runapp is set twice, to kafka and to other. Set it only once."),
        refusal(
            () -> loadBalancerPerBroker().sharing(AddressSharing.METALLB).local(),
            "local() can't be combined with sharing(METALLB). MetalLB shares no address among"
                + " Services with externalTrafficPolicy Local that select different pods."
                + "\n  fix: remove local() or sharing(...)"),
        refusal(
            () -> loadBalancerPerBroker().port(443).sharing(AddressSharing.CILIUM),
            "port(443) can't be combined with sharing(...). Brokers that share an address need"
                + " different ports.\n  fix: replace port(...) with from(...), or remove port(...)"),
        refusal(
            () -> loadBalancerPerBroker().port(443).from(9_100),
            "first port of the load balancers is set twice, to 443 and to 9100. Set it only once."),
        refusal(
            () -> loadBalancerPerBroker().annotation("a", "b").annotation("a", "c"),
            "annotation a is set twice, to b and to c. Set it only once."),
        refusal(
            () -> externalNames("shop").bootstrap("old-kafka", 0),
            "port of the old bootstrap name: 0 (expected: 1-65535)"),
        refusal(
            () -> externalNames("shop").bootstrap("old-kafka").bootstrap("old-kafka", 9_092),
            "The exposure has the bootstrap name old-kafka twice. Set it only once."),
        refusal(() -> portForward().from(0), "first forwarded port: 0 (expected: 1-65535)"),
        refusal(
            () -> portForward().from(19_092).from(19_093),
            "first forwarded port is set twice, to 19092 and to 19093. Set it only once."),
        refusal(
            () -> given(),
            "given(...) has no host. Pass one host for all brokers, or one for each broker."),
        refusal(
            () -> given("a").port(443).from(9_100),
            "first given port is set twice, to 443 and to 9100. Set it only once."),
        refusal(
            () -> given("a").from(9_100).port(443),
            "given port is set twice, to 9100 and to 443. Set it only once."),
        refusal(
            () -> givenTemplate("broker.example.com"),
            "host template: 'broker.example.com' (expected: {id} where the broker's id goes)"));
  }

  private static Arguments refusal(ThrowingCallable call, String message) {
    return Arguments.of(call, message);
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void refusesInvalidOrConflictingOptions(ThrowingCallable call, String message) {
    assertThatThrownBy(call).hasMessage(message);
  }

  @Test
  void normalizesTextsOfOptions() {
    assertThat(
            loadBalancerPerBroker()
                .loadBalancerClass("internal ")
                .annotation("team ", "data")
                .sourceRange(" 10.0.0.0/8")
                .addresses("10.0.0.7\r\n"))
        .isEqualTo(
            loadBalancerPerBroker()
                .loadBalancerClass("internal")
                .annotation("team", "data")
                .sourceRange("10.0.0.0/8")
                .addresses("10.0.0.7"));
    assertThat(nodePortPerBroker().host("[2001:db8::1]"))
        .isEqualTo(nodePortPerBroker().host("2001:db8::1"));
    assertThat(nodePortPerBroker().hosts("a.example.com.", " b"))
        .isEqualTo(nodePortPerBroker().hosts("a.example.com", "b"));
    assertThat(sharedNodePort().on("disk ", " ssd")).isEqualTo(sharedNodePort().on("disk", "ssd"));
    assertThat(externalNames("shop ").bootstrap("kafka ", 9_092))
        .isEqualTo(externalNames("shop").bootstrap("kafka", 9_092));
  }

  @Test
  void doesNotSplitAddressesAtCommas() {
    assertThat(loadBalancerPerBroker().addresses("10.0.0.7, 10.0.0.8"))
        .isNotEqualTo(loadBalancerPerBroker().addresses("10.0.0.7", "10.0.0.8"));
  }

  static Stream<Arguments> malformed() {
    return Stream.of(
        Arguments.of(loadBalancerPerBroker().sourceRange("10.0.0.1"), "sourceRanges"),
        Arguments.of(
            loadBalancerPerBroker().sourceRange("10.0.0.0/8,192.168.0.0/16"), "sourceRanges"),
        Arguments.of(loadBalancerPerBroker().addresses("10.0.0.7, 10.0.0.8"), "addresses"),
        Arguments.of(loadBalancerPerBroker().loadBalancerClass("a b"), "loadBalancerClass"),
        Arguments.of(loadBalancerPerBroker().annotation("a b", "c"), "annotations"),
        Arguments.of(sharedNodePort().on("disk", "s s d"), "machineLabels[disk]"),
        Arguments.of(given("https://kafka.example.com"), "host"),
        Arguments.of(externalNames("shop_1"), "namespace"));
  }

  @ParameterizedTest
  @MethodSource("malformed")
  void reportsMalformedTextsOnEveryTarget(ExposureSpec exposure, String place) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .zookeeper(zookeeper -> zookeeper.servers(1))
            .kafka(kafka -> kafka.brokers(1))
            .listener(ListenerSpec.of(exposure))
            .build();
    LoopbackFacts loopback =
        LoopbackFacts.builder()
            .folder("/tmp/cluster")
            .ports(IntStream.range(0, 20).mapToObj(i -> 40_000 + i).toList())
            .kafkaVersion(KafkaSpec.DEFAULT_VERSION)
            .zookeeperVersion(ZooKeeperSpec.DEFAULT_VERSION)
            .build();

    for (TargetFacts facts : List.of(KubernetesFacts.builder().build(), loopback)) {
      assertThat(Planner.problems(spec, facts))
          .filteredOn(problem -> problem.severity() == Severity.ERROR)
          .extracting(Problem::place)
          .contains("listeners[external].exposure." + place);
    }
  }

  @Test
  void refusesIncompleteNamesOfLoadBalancers() {
    LoadBalancerPerBroker plain = Exposures.loadBalancerPerBroker();

    assertThatThrownBy(() -> plain.brokerAnnotation("name", "{host}"))
        .hasMessageContaining("hostTemplate(...) or hosts(...) before brokerAnnotation");
    assertThatThrownBy(() -> plain.bootstrapAnnotation("name", "a"))
        .hasMessageContaining("bootstrap(...) before bootstrapAnnotation");
    assertThatThrownBy(() -> plain.hosts("a", "b").hostTemplate("b{id}"))
        .hasMessageContaining("once");
    assertThatThrownBy(() -> plain.bootstrap("a").bootstrap("b")).hasMessageContaining("set twice");
    assertThatThrownBy(() -> plain.bootstrap("a").from(1))
        .hasMessage("port of the bootstrap load balancer: 0 (expected: 1-65535)");
  }
}
