package dev.slipway.it.plan;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.PortRange;
import dev.slipway.core.json.PlanJson;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.exposure.AddressSharing;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.exposure.NodePortPerBroker;
import dev.slipway.kubernetes.KubernetesResources;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.engine.review.SpecRisks;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.mesh.istio.Istio;
import dev.slipway.mesh.osm.OpenServiceMesh;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the plans, objects and risks of bootstrap NodePorts and bootstrap load balancers. */
class BootstrapPlansTest {
  private static final ClusterSpec PLAIN = cluster("shop").kraft().kafka(3).build();
  private static final NodePortPerBroker PORTS = nodePortPerBroker().from(30_093);
  private static final LoadBalancerPerBroker BALANCERS =
      loadBalancerPerBroker().sourceRange("10.0.0.0/8");
  private static final String LOAD_BALANCER = "shop-broker-external-bootstrap-lb";

  private final KubernetesFacts.Builder facts = ThreeKubernetesNodes.facts();

  private static ClusterSpec exposed(ExposureSpec exposure) {
    return cluster(PLAIN).expose(exposure).build();
  }

  private ClusterPlan plan(ClusterSpec spec) {
    return Planner.plan(spec, facts.build());
  }

  private List<String> addresses(ExposureSpec exposure) {
    return plan(exposed(exposure)).listener("external").bootstrapAddresses().stream()
        .map(Object::toString)
        .toList();
  }

  private Manifests manifests(ClusterSpec spec) {
    return KubernetesRenderer.render(
        plan(spec), ServerVersion.of("1.34"), ProviderSource.of(getClass().getClassLoader()));
  }

  private Service service(ExposureSpec exposure, String name) {
    return manifests(exposed(exposure))
        .objects(Service.class)
        .filter(service -> service.getMetadata().getName().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private void assertRefused(ClusterSpec spec, ProblemCode code, String text) {
    assertThat(Planner.problems(spec, facts.build()))
        .filteredOn(problem -> problem.severity() == Severity.ERROR)
        .singleElement()
        .returns(code, Problem::code)
        .asString()
        .contains(text);
  }

  private List<RiskCode> risks(ExposureSpec before, ExposureSpec after) {
    return SpecRisks.of(plan(exposed(before)), plan(exposed(after)), SpecJson.create()).stream()
        .map(ChangeRisk::code)
        .toList();
  }

  @Test
  void listsNodePortAtHostsOfFirstBrokers() {
    ClusterSpec many =
        cluster("shop")
            .kraft(3)
            .kafka(30)
            .expose(PORTS.hostTemplate("b{id}.example.com").bootstrapPort(30_090))
            .build();

    assertThat(addresses(nodePortPerBroker().bootstrapPort(30_090)))
        .containsExactly("10.99.0.11:30090", "10.99.0.12:30090", "10.99.0.13:30090");
    assertThat(addresses(PORTS.bootstrapPort(30_090).host("kafka.example.com")))
        .containsExactly("kafka.example.com:30090");
    assertThat(plan(many).listener("external").bootstrapAddresses()).hasSize(3);
    assertThat(addresses(PORTS)).isEmpty();
  }

  @Test
  void keepsMappedPortForBootstrap() {
    for (int port = 30_090; port < 30_094; port++) {
      facts.mappedNodePort(port, "127.0.0.1:" + (port + 10_000));
    }
    ExposureSpec exposure = nodePortPerBroker().bootstrapPort(30_090);

    assertThat(addresses(exposure)).containsExactly("127.0.0.1:40090");
    assertThat(
            service(exposure, "shop-broker-external-bootstrap")
                .getSpec()
                .getPorts()
                .get(0)
                .getNodePort())
        .isEqualTo(30_090);
  }

  @Test
  void storesPlanBeforeAndAfterAddressIsAssigned() {
    ClusterSpec spec = exposed(BALANCERS.hostTemplate("b{id}.example.com").withBootstrap());
    ClusterPlan waiting = plan(spec);
    facts.loadBalancer(LOAD_BALANCER, List.of("lb.example.com", "192.0.2.9"));
    ClusterPlan assigned = plan(spec);

    assertThat(waiting.awaitsAddresses()).isTrue();
    assertThat(waiting.lateServices()).containsExactly(LOAD_BALANCER);
    assertThat(waiting.listener("external").bootstrapAddress()).isEmpty();
    assertThat(assigned.awaitsAddresses()).isFalse();
    assertThat(assigned.listener("external").bootstrapAddress().orElseThrow())
        .hasToString("lb.example.com:9093");
    PlanJson json = PlanJson.of(SpecJson.create());
    for (ClusterPlan plan :
        List.of(waiting, assigned, plan(exposed(PORTS.bootstrapPort(30_090))))) {
      assertThat(
              json.read(json.write(plan), plan.spec(), (node, key) -> Optional.empty()).listeners())
          .isEqualTo(plan.listeners());
    }
  }

  @Test
  void rendersLoadBalancerWithRestrictionsOfBrokers() {
    LoadBalancerPerBroker exposure =
        BALANCERS
            .loadBalancerClass("example.com/own")
            .annotation("internal", "true")
            .local()
            .withoutNodePorts()
            .addresses("192.0.2.1", "192.0.2.2", "192.0.2.3");
    LoadBalancerPerBroker shared = BALANCERS.sharing(AddressSharing.METALLB).addresses("192.0.2.1");

    Service bootstrap = service(exposure.bootstrapAddress("192.0.2.9"), LOAD_BALANCER);

    assertThat(bootstrap.getSpec())
        .usingRecursiveComparison()
        .ignoringFields("selector", "ports", "loadBalancerIP", "publishNotReadyAddresses")
        .isEqualTo(service(exposure, "shop-broker-0-external-lb").getSpec());
    assertThat(bootstrap.getSpec().getLoadBalancerSourceRanges()).containsExactly("10.0.0.0/8");
    assertThat(bootstrap.getMetadata().getAnnotations()).containsEntry("internal", "true");
    assertThat(bootstrap.getSpec().getLoadBalancerIP()).isEqualTo("192.0.2.9");
    assertThat(service(exposure.withBootstrap(), LOAD_BALANCER).getSpec().getLoadBalancerIP())
        .isNull();
    assertThat(service(shared.withBootstrap(), LOAD_BALANCER).getSpec().getLoadBalancerIP())
        .isEqualTo("192.0.2.1");
    assertThat(KubernetesResources.problems(exposed(loadBalancerPerBroker().withBootstrap())))
        .extracting(Problem::code)
        .contains(ProblemCode.OPEN_LOAD_BALANCER);
  }

  static Stream<ClusterSpec> restrictedClusters() {
    ClusterSpec zookeeper = cluster("shop").zookeeper(3).kafka(3).build();
    return Stream.of(
        cluster(PLAIN).secured().networkPolicies().build(),
        cluster(zookeeper).mesh(Istio.istio()).build(),
        cluster(zookeeper).mesh(OpenServiceMesh.OSM).build());
  }

  @ParameterizedTest
  @MethodSource("restrictedClusters")
  void addsOnlyServicesOfReadyBrokers(ClusterSpec spec) {
    List<HasMetadata> before =
        manifests(cluster(spec).expose(BALANCERS).expose("ports", PORTS).build()).objects();
    List<HasMetadata> after =
        manifests(
                cluster(spec)
                    .expose(BALANCERS.withBootstrap())
                    .expose("ports", PORTS.bootstrapPort(30_090))
                    .build())
            .objects();

    List<HasMetadata> changed = after.stream().filter(object -> !before.contains(object)).toList();
    assertThat(changed)
        .extracting(object -> object.getMetadata().getName())
        .containsExactlyInAnyOrder("shop-slipway", LOAD_BALANCER, "shop-broker-ports-bootstrap");
    assertThat(changed)
        .filteredOn(Service.class::isInstance)
        .allSatisfy(object -> {
          ServiceSpec service = ((Service) object).getSpec();
          assertThat(service.getPublishNotReadyAddresses()).isNull();
          assertThat(service.getSelector())
              .containsValue("broker")
              .doesNotContainKey("statefulset.kubernetes.io/pod-name");
          assertThat(service.getPorts())
              .singleElement()
              .extracting(port -> port.getTargetPort().getIntVal())
              .isEqualTo(service.getType().equals("NodePort") ? 9095 : 9094);
        });
  }

  @Test
  void refusesNodePortThatIsNotFree() {
    facts
        .nodePorts(new PortRange(30_000, 32_767))
        .takenNodePorts(Set.of(30_500))
        .assignedNodePort("shop-broker-1-external", 31_000);
    ClusterSpec valid = exposed(PORTS.bootstrapPort(30_090));

    assertRefused(
        exposed(PORTS.bootstrapPort(9_094)),
        ProblemCode.PORT_OUT_OF_RANGE,
        "listeners[external].exposure.bootstrapPort: 9094");
    assertRefused(
        exposed(PORTS.bootstrapPort(30_500)), ProblemCode.PORT_TAKEN, "bootstrapPort: 30500");
    assertRefused(
        exposed(PORTS.bootstrapPort(30_093)),
        ProblemCode.PORT_COLLISION,
        "Service shop-broker-0-external");
    assertRefused(
        exposed(nodePortPerBroker().bootstrapPort(31_000)),
        ProblemCode.PORT_COLLISION,
        "Service shop-broker-1-external");
    assertRefused(
        cluster(valid).expose("other", nodePortPerBroker().bootstrapPort(30_090)).build(),
        ProblemCode.PORT_COLLISION,
        "that of listeners[external].exposure.bootstrapPort");
    assertRefused(
        cluster(valid).kafka(kafka -> kafka.jmx(nodePortPerBroker().from(30_088), "jmx")).build(),
        ProblemCode.PORT_COLLISION,
        "that of listeners[external].exposure.bootstrapPort");
  }

  @Test
  void refusesBootstrapOfOtherPortsAndAddressOfBroker() {
    for (ExposureSpec exposure : List.of(PORTS.bootstrapPort(30_090), BALANCERS.withBootstrap())) {
      assertRefused(
          cluster("shop")
              .zookeeper(servers -> servers.servers(3).expose(exposure))
              .kafka(3)
              .build(),
          ProblemCode.EXPOSURE_OF_BROKERS,
          "has a bootstrap Service");
    }
    facts
        .loadBalancer(LOAD_BALANCER, List.of("192.0.2.9"))
        .loadBalancer("shop-broker-0-external-lb", List.of("192.0.2.9"));

    assertRefused(
        exposed(BALANCERS.port(9_094).withBootstrap()),
        ProblemCode.ADVERTISED_DUPLICATE,
        "bootstrapAddress(...)");
  }

  @Test
  void refusesInvalidOptions() {
    assertThatThrownBy(() -> PORTS.bootstrapPort(0).needs())
        .hasMessage("bootstrap port: 0 (expected: 1-65535)");
    assertThatThrownBy(() -> PORTS.bootstrapPort(30_090).bootstrapPort(30_091).needs())
        .hasMessageContaining("set twice");
    assertThatThrownBy(
            () -> BALANCERS.bootstrapAddress("192.0.2.1").bootstrapAddress("192.0.2.2").needs())
        .hasMessageContaining("set twice");
    assertThatThrownBy(() -> BALANCERS.from(1).withBootstrap().needs())
        .hasMessageContaining("bootstrap load balancer: 0");
    assertThatThrownBy(() -> plan(exposed(BALANCERS.bootstrapAddress("kafka.example.com"))))
        .hasMessageContaining("exposure.bootstrapAddress");
  }

  @Test
  void warnsOfAssignedAddressInRequestForCertificate() {
    ClusterSpec spec =
        cluster(exposed(BALANCERS.hostTemplate("b{id}.example.com").withBootstrap()))
            .secured(security ->
                security.listener("external", listener -> listener.clusterIssuer("public")))
            .build();

    assertThat(plan(spec).warnings())
        .filteredOn(warning -> warning.code() == ProblemCode.CERTIFICATE_FOR_ADDRESSES)
        .singleElement()
        .asString()
        .contains("bootstrap(...)");
  }

  @Test
  void interruptsClientsOnlyIfAddressIsRemovedOrChanged() {
    NodePortPerBroker port = PORTS.bootstrapPort(30_090);
    LoadBalancerPerBroker fixed =
        BALANCERS.bootstrapAddress("192.0.2.9").bootstrapAnnotation("pool", "a");

    assertThat(risks(PORTS, port)).isEmpty();
    assertThat(risks(BALANCERS, fixed)).isEmpty();
    assertThat(risks(port, PORTS)).containsExactly(RiskCode.MOVED_LISTENER);
    assertThat(risks(port, PORTS.bootstrapPort(30_091))).containsExactly(RiskCode.MOVED_LISTENER);
    assertThat(risks(nodePortPerBroker(), port)).containsExactly(RiskCode.MOVED_LISTENER);
    assertThat(risks(BALANCERS.withBootstrap(), BALANCERS))
        .containsExactly(RiskCode.MOVED_LISTENER);
    assertThat(risks(BALANCERS.withBootstrap(), fixed)).containsExactly(RiskCode.MOVED_LISTENER);
  }

  @Test
  void ratesLoadBalancerWithoutAnnotationOfBrokers() {
    String key = "example.com/internal";
    LoadBalancerPerBroker all =
        BALANCERS.annotation(key, "true").brokerAnnotation("pool", "p-{id}");
    LoadBalancerPerBroker brokers = BALANCERS.brokerAnnotation(key, "true");

    assertThat(risks(all, all.withBootstrap())).isEmpty();
    assertThat(risks(brokers, brokers.withBootstrap().bootstrapAnnotation(key, "true"))).isEmpty();
    assertThat(risks(brokers, brokers.withBootstrap())).containsExactly(RiskCode.WIDER_ACCESS);
    assertThat(risks(all, all.withBootstrap().bootstrapAnnotation(key, "false")))
        .containsExactly(RiskCode.WIDER_ACCESS);
  }

  @Test
  void readsYaml() {
    ClusterSpec spec =
        SpecJson.create()
            .read(
                """
                apiVersion: slipway.dev/v1
                spec:
                  quorum: {kind: kraft, controllers: 3}
                  kafka: {brokers: 3}
                  listeners:
                    - {name: a, exposure: {kind: node-port-per-broker, from: 30093, bootstrapPort: 30090}}
                    - {name: b, exposure: {kind: load-balancer-per-broker, withBootstrap: true}}
                    - {name: c, exposure: {kind: load-balancer-per-broker, bootstrapAddress: 192.0.2.9}}
                """);

    assertThat(spec.listeners())
        .extracting(listener -> listener.exposure())
        .containsExactly(
            PORTS.bootstrapPort(30_090),
            loadBalancerPerBroker().withBootstrap(),
            loadBalancerPerBroker().bootstrapAddress("192.0.2.9"));
    assertThat(SpecJson.create().read(SpecJson.create().write(spec))).isEqualTo(spec);
  }
}
