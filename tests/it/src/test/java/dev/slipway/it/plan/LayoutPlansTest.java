package dev.slipway.it.plan;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.Feature;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.PortSpec.Use;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.dsl.Sentence;
import dev.slipway.it.embedded.SecuredClusters;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.mesh.MeshInspection;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.MeshCode;
import dev.slipway.kubernetes.spi.MeshFinding;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.mesh.istio.Istio;
import dev.slipway.verify.existing.Twin;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the plans and manifests of clusters with layouts of their own. */
class LayoutPlansTest {
  private static final ServerVersion VERSION = ServerVersion.of("v1.36.0");

  private final ProviderSource providers = ProviderSource.of(getClass().getClassLoader());

  private static Sentence withLayouts() {
    return cluster("shop")
        .zookeeper(servers -> servers.servers(3).layout(Layouts::ofServers))
        .kafka(kafka -> kafka.brokers(2).storage(persistent("1Gi")).layout(Layouts::ofBrokers))
        .mesh(Istio.istio())
        .expose(nodePortPerBroker().from(30_000).hostTemplate("broker-{id}.example.com"));
  }

  private static List<Problem> errors(Sentence cluster) {
    return Planner.problems(cluster.build(), ThreeKubernetesNodes.facts().build()).stream()
        .filter(problem -> problem.severity() == Severity.ERROR)
        .toList();
  }

  @Test
  void usesLayoutInEveryNameAndAddress() {
    ClusterPlan plan =
        Planner.plan(withLayouts().secured().build(), ThreeKubernetesNodes.facts().build());
    Manifests manifests = KubernetesRenderer.render(plan, VERSION, providers);

    new StoredStateCheck(plan, manifests).check(VERSION, providers);
    // A mesh needs names of ports that begin with their protocol, and accepts all the rest.
    assertThat(
            MeshInspection.of(new RenderContext(plan, VERSION), providers)
                .ofObjects(manifests)
                .findings())
        .extracting(MeshFinding::code)
        .containsOnly(MeshCode.PORT_PROTOCOL);
    assertThat(plan.brokerIds()).containsExactly(100, 101);
    assertThat(plan.broker(101).config().described().value("advertised.listeners").orElseThrow())
        .contains(
            "APPS://store-1.store-headless.shop.svc.cluster.local:9092",
            "EXTERNAL://broker-101.example.com:30001");
    assertThat(manifests.objects().toString())
        .contains("BROKER:SSL", "listener.name.apps.")
        .doesNotContain("CLIENT:", "INTERNAL:", "name.client.", "name.internal.");
    assertThat(plan.broker(101).logDir()).isEqualTo("/var/lib/kafka/data/data");
    assertThat(plan.servers().get(0).config().value("server.9"))
        .contains("zk-2.zk-headless.shop.svc.cluster.local:2889:3889");
    assertThat(manifests.objects(Service.class).map(service -> service.getMetadata().getName()))
        .containsOnly(
            "zk", "zk-headless", "front", "store-headless", "store-0-external", "store-1-external");
    StatefulSetSpec brokers =
        manifests
            .objects(StatefulSet.class)
            .filter(set -> set.getMetadata().getName().equals("store"))
            .findFirst()
            .orElseThrow()
            .getSpec();
    assertThat(brokers.getServiceName()).isEqualTo("store-headless");
    assertThat(brokers.getSelector().getMatchLabels())
        .isEqualTo(plan.spec().kafka().layout().selectorLabels());
    assertThat(brokers.getTemplate().getMetadata().getLabels())
        .containsAllEntriesOf(brokers.getSelector().getMatchLabels())
        .containsKey(Labels.CLUSTER);
    assertThat(brokers.getVolumeClaimTemplates().get(0).getMetadata().getLabels())
        .containsKey(Labels.CLUSTER);
    assertThat(brokers.getTemplate().getSpec().getSecurityContext().getRunAsUser()).isEqualTo(1001);
    assertThat(brokers.getTemplate().getSpec().getContainers().get(0).getPorts())
        .extracting(ContainerPort::getName)
        .contains("client", "interbroker");
  }

  static Stream<Arguments> invalidLayouts() {
    return Stream.of(
        invalid("statefulSet", layout -> layout.statefulSet("kafka-zookeeper")),
        invalid("statefulSet", layout -> layout.statefulSet("s".repeat(53))),
        invalid("clientService", layout -> layout.clientService("kafka-broker")),
        invalid("dataFolder", layout -> layout.dataFolder("../data")),
        invalid("clientListener", layout -> layout.clientListener("apps")),
        invalid("clientListener", layout -> layout.clientListener("INTERNAL")),
        invalid("internalListener", layout -> layout.internalListener("MIGRATION")),
        invalid("firstId", layout -> layout.firstId(Integer.MAX_VALUE)),
        invalid("ports", layout -> layout.port(Use.PEER, "peer")),
        invalid("ports", layout -> layout.port(Use.CLIENT, "Client_Port")),
        invalid("ports[CLIENT].number", layout -> layout.port(Use.CLIENT, "client", 9000)),
        invalid("ports[INTERNAL].name", layout -> layout.port(Use.CLIENT, "tcp-internal")),
        invalid("selectorLabels", layout -> layout.selectorLabel("app", "kafka")),
        invalid(
            "selectorLabels[",
            layout ->
                layout
                    .selectorLabel(InternalLabels.INSTANCE, "shop")
                    .selectorLabel(Labels.COMPONENT, "zookeeper")));
  }

  private static Arguments invalid(String attribute, Consumer<LayoutSpec.Builder> layout) {
    return Arguments.of(attribute, layout);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("invalidLayouts")
  void refusesInvalidLayout(String attribute, Consumer<LayoutSpec.Builder> layout) {
    assertThat(errors(cluster().zookeeper(3).kafka(kafka -> kafka.brokers(3).layout(layout))))
        .isNotEmpty()
        .allMatch(problem -> problem.code() == ProblemCode.LAYOUT_INVALID)
        .anyMatch(problem -> problem.place().startsWith("kafka.layout." + attribute));
  }

  @Test
  void acceptsStatedDefaultsForExistingCluster() {
    ClusterSpec deployed = cluster().zookeeper(3).kafka(3).build();
    ClusterSpec stated =
        cluster(deployed)
            .kafka(kafka ->
                kafka.layout(
                    layout -> layout.firstId(0).dataFolder("logs").clientListener("CLIENT")))
            .build();

    assertThat(Planner.problems(stated, ThreeKubernetesNodes.facts().deployed(deployed).build()))
        .isEmpty();
  }

  @Test
  void refusesToRenameListenerOfExistingCluster() {
    ClusterSpec deployed = cluster().zookeeper(3).kafka(3).build();
    ClusterSpec renamed =
        cluster(deployed)
            .kafka(kafka -> kafka.layout(layout -> layout.clientListener("APPS")))
            .build();

    assertThat(Planner.problems(renamed, ThreeKubernetesNodes.facts().deployed(deployed).build()))
        .extracting(Problem::code)
        .containsExactly(ProblemCode.LAYOUT_CHANGED);
  }

  @Test
  void refusesInvalidQuotas() {
    assertThat(
            errors(
                cluster()
                    .kraft(3)
                    .kafka(3)
                    .secured(security ->
                        security
                            .user("billing", user -> user.requestPercentage(5))
                            .quota(quota -> quota.user("billing").limit("request_percentage", "7"))
                            .quota(quota ->
                                quota
                                    .clientId("till")
                                    .limit("producer_byte_rate", "1Mi")
                                    .limit("byte_rate", "1"))
                            .quota(quota -> quota.ip("192.0.2.1").clientId("till"))
                            .quota(
                                quota -> quota.ip("till").limit("connection_creation_rate", "1")))))
        .extracting(Problem::value)
        .containsOnly(
            "request_percentage", "1Mi", "byte_rate", "ip till", "client-id till, ip 192.0.2.1");
  }

  @Test
  void keepsMinimumOfBrokersInTwinWhoseDefaultIsOneReplica() {
    ClusterSpec original =
        cluster()
            .kraft(3)
            .kafka(kafka ->
                kafka
                    .brokers(5)
                    .setting("default.replication.factor", "1")
                    .setting("min.insync.replicas", "2")
                    .topic("orders", topic -> topic.replicas(5)))
            .build();

    KafkaSpec twin = Twin.of(original).spec().kafka();

    assertThat(twin.settings()).isEqualTo(original.kafka().settings());
    assertThat(twin.topics())
        .containsExactly(TopicSpec.builder().name("orders").replicas(3).build());
  }

  @Test
  void refusesNumberOfAnotherPortOfPod() {
    assertThat(
            errors(
                cluster()
                    .kraft()
                    .kafka(kafka ->
                        kafka
                            .brokers(3)
                            .layout(layout -> layout.port(Use.CONTROLLER, "controller", 9094)))
                    .expose(nodePortPerBroker())))
        .singleElement()
        .asString()
        .contains("another number than the listener external");
  }

  @Test
  void plansTwinOfEverySpecificationForEmbeddedTarget() {
    List<ClusterSpec> specs =
        new ArrayList<>(List.of(withLayouts().build(), SecuredClusters.withEachListener("each")));
    Matrix.cells().forEach(cell -> specs.add(cell.fromFluentApi()));
    for (ClusterSpec spec : specs) {
      ClusterSpec twin = Twin.of(spec).spec();
      LoopbackFacts facts =
          LoopbackFacts.builder()
              .folder("/data")
              .ports(IntStream.range(20_000, 20_100).boxed().toList())
              .kafkaVersion(twin.kafka().version())
              .zookeeperVersion(ZooKeeperSpec.DEFAULT_VERSION)
              .honoured(EnumSet.of(Feature.HEAP, Feature.SECURITY))
              .build();

      assertThat(Planner.problems(twin, facts))
          .as(spec.toString())
          .noneMatch(problem -> problem.severity() == Severity.ERROR);
    }
  }
}
