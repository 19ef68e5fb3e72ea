package dev.slipway.dsl;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.ephemeral;
import static dev.slipway.dsl.Slipway.existing;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.dsl.Slipway.serviceAccount;
import static dev.slipway.exposure.Exposures.clusterIpPerBroker;
import static dev.slipway.exposure.Exposures.hostPort;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.mesh.osm.OpenServiceMesh.OSM;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.ConsumerLagSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.model.NetworkPeerSpec;
import dev.slipway.core.model.NetworkPolicySpec;
import dev.slipway.core.model.PatchOperation;
import dev.slipway.core.model.PrometheusSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.target.Deployment;
import dev.slipway.core.target.Target;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the fluent API and the builders create equal values, for every method. */
class FluentApiEquivalenceTest {
  /**
   * A method call and its equivalent with builders.
   *
   * @param signature the method's name and the types of its parameters
   * @param fluent the value from the fluent API
   * @param built the value from the builders
   */
  record Case(String signature, Object fluent, Object built) {
    @Override
    public String toString() {
      return signature;
    }
  }

  private static Case specs(String signature, Sentence fluent, ClusterSpec.Builder built) {
    return new Case(signature, fluent.build(), built.build());
  }

  /** Returns the cases of a method that is available with and without a mesh. */
  private static Stream<Case> withAndWithoutMesh(
      String signature,
      Function<Sentence, Sentence> fluent,
      UnaryOperator<ClusterSpec.Builder> built) {
    MeshlessSentence start = cluster().zookeeper(3).kafka(3);
    return Stream.of(
        specs(signature, fluent.apply(start), built.apply(start())),
        specs(signature, fluent.apply(start.mesh(OSM)), built.apply(start().mesh(OSM))));
  }

  private static ClusterSpec.Builder start() {
    return ClusterSpec.builder().quorum(servers(3)).kafka(brokers(3));
  }

  private static ClusterSpec.Builder withoutZooKeeper() {
    return ClusterSpec.builder().kafka(brokers(3));
  }

  private static ZooKeeperSpec servers(int servers) {
    return ZooKeeperSpec.builder().servers(servers).build();
  }

  private static KafkaSpec brokers(int brokers) {
    return KafkaSpec.builder().brokers(brokers).build();
  }

  static Stream<Case> cases() {
    ServiceAccount orders = new ServiceAccount("orders", "apps");
    ServiceAccount billing = new ServiceAccount("billing", "apps");
    return Stream.of(
            Stream.of(
                specs("cluster()", cluster().zookeeper(3).kafka(3), start()),
                specs(
                    "cluster(String)",
                    cluster("orders").zookeeper(3).kafka(3),
                    start().name("orders")),
                new Case(
                    "existing(String)", existing("zk:2181"), new ExistingZooKeeper("zk:2181", "")),
                new Case(
                    "existing(String, String)",
                    existing("zk:2181", "/kafka"),
                    new ExistingZooKeeper("zk:2181", "/kafka")),
                new Case(
                    "serviceAccount(String, String)", serviceAccount("orders", "apps"), orders),
                new Case("ephemeral()", ephemeral(), new StorageSpec.Ephemeral()),
                new Case(
                    "persistent(String)",
                    persistent("10Gi"),
                    new StorageSpec.Persistent(DataSize.gibibytes(10), Optional.empty())),
                new Case(
                    "persistent(String, String)",
                    persistent("10Gi", "fast"),
                    new StorageSpec.Persistent(DataSize.gibibytes(10), Optional.of("fast"))),
                specs(
                    "zookeeper(int)",
                    cluster().zookeeper(5).kafka(3),
                    ClusterSpec.builder().quorum(servers(5)).kafka(brokers(3))),
                specs(
                    "zookeeper(Consumer)",
                    cluster().zookeeper(z -> z.servers(5).chroot("/a")).kafka(3),
                    ClusterSpec.builder()
                        .quorum(ZooKeeperSpec.builder().servers(5).chroot("/a").build())
                        .kafka(brokers(3))),
                specs(
                    "kraft(int)",
                    cluster().kraft(5).kafka(3),
                    withoutZooKeeper().kraft(kraft -> kraft.controllers(5))),
                specs(
                    "kraft(Consumer)",
                    cluster().kraft(k -> k.controllers(5).storage(persistent("1Gi"))).kafka(3),
                    withoutZooKeeper()
                        .quorum(
                            KraftSpec.builder()
                                .controllers(5)
                                .storage(StorageSpec.persistent("1Gi"))
                                .build())),
                specs(
                    "kraft()",
                    cluster().kraft().kafka(3),
                    withoutZooKeeper().quorum(new CombinedKraft())),
                specs(
                    "zookeeper(ExistingZooKeeper)",
                    cluster().zookeeper(existing("zk:2181")).kafka(3),
                    ClusterSpec.builder()
                        .quorum(new ExistingZooKeeper("zk:2181", ""))
                        .kafka(brokers(3))),
                specs(
                    "kafka(int)",
                    cluster().zookeeper(3).kafka(7),
                    ClusterSpec.builder().quorum(servers(3)).kafka(brokers(7))),
                specs(
                    "kafka(Consumer)",
                    cluster().zookeeper(3).kafka(k -> k.brokers(7).clientPort(19092)),
                    ClusterSpec.builder()
                        .quorum(servers(3))
                        .kafka(KafkaSpec.builder().brokers(7).clientPort(19092).build())),
                specs(
                    "mesh(MeshSpec)",
                    cluster().zookeeper(3).kafka(3).mesh(OSM.named("corp")),
                    start().mesh(OSM.named("corp")))),
            withAndWithoutMesh(
                "expose(ExposureSpec)",
                spec -> spec.expose(nodePortPerBroker()),
                spec -> spec.listener(ListenerSpec.of(nodePortPerBroker()))),
            withAndWithoutMesh(
                "expose(String, ExposureSpec)",
                spec -> spec.expose("a", nodePortPerBroker()).expose("b", nodePortPerBroker()),
                spec ->
                    spec.listener(
                            ListenerSpec.builder().name("a").exposure(nodePortPerBroker()).build())
                        .listener(
                            ListenerSpec.builder()
                                .name("b")
                                .exposure(nodePortPerBroker())
                                .build())),
            withAndWithoutMesh(
                "listener(Consumer)",
                spec -> spec.listener(l -> l.port(9097).exposure(nodePortPerBroker())),
                spec ->
                    spec.listener(
                        ListenerSpec.builder().port(9097).exposure(nodePortPerBroker()).build())),
            withAndWithoutMesh(
                "allow(ServiceAccount[])",
                spec -> spec.allow(orders).allow(billing),
                spec -> spec.client(orders).client(billing)),
            withAndWithoutMesh(
                "secured()",
                spec -> spec.secured(),
                spec -> spec.security(SecuritySpec.builder().build())),
            withAndWithoutMesh(
                "secured(Consumer)",
                spec -> spec.secured(s -> s.user("checkout", user -> user.produce("payments"))),
                spec ->
                    spec.security(
                        SecuritySpec.builder()
                            .user(UserSpec.builder().name("checkout").produce("payments").build())
                            .build())),
            withAndWithoutMesh(
                "listener(String, int)",
                spec -> spec.listener("tls", 9093),
                spec -> spec.listener(ListenerSpec.builder().name("tls").port(9093).build())),
            withAndWithoutMesh(
                "encrypted()",
                Sentence::encrypted,
                spec -> spec.security(SecuritySpec.builder().allowAnonymous(true).build())),
            withAndWithoutMesh(
                "encrypted(Consumer)",
                spec -> spec.encrypted(tls -> tls.plaintext("client", "a test")),
                spec ->
                    spec.security(
                        SecuritySpec.builder()
                            .allowAnonymous(true)
                            .plaintext("client", "a test")
                            .build())),
            withAndWithoutMesh(
                "networkPolicies()",
                Sentence::networkPolicies,
                spec -> spec.networkPolicies(NetworkPolicySpec.builder().build())),
            withAndWithoutMesh(
                "networkPolicies(Consumer)",
                spec -> spec.networkPolicies(p -> p.client(c -> c.namespace("shop"))),
                spec ->
                    spec.networkPolicies(
                        NetworkPolicySpec.builder()
                            .client(NetworkPeerSpec.builder().namespace("shop").build())
                            .build())),
            withAndWithoutMesh(
                "monitoring(Consumer)",
                spec -> spec.monitoring(m -> m.consumerLag().prometheus(p -> p.storage("20Gi"))),
                spec ->
                    spec.monitoring(
                        MonitoringSpec.builder()
                            .consumerLag(ConsumerLagSpec.builder().build())
                            .prometheus(
                                PrometheusSpec.builder()
                                    .storage(StorageSpec.persistent("20Gi"))
                                    .build())
                            .build())),
            withAndWithoutMesh(
                "inNamespace(String)",
                spec -> spec.inNamespace("a"),
                spec -> spec.namespaces(NamespacesSpec.single("a"))),
            withAndWithoutMesh(
                "inNamespaces(String, String)",
                spec -> spec.inNamespaces("a", "b"),
                spec -> spec.namespaces(NamespacesSpec.of("a", "b"))),
            withAndWithoutMesh(
                "inExistingNamespace(String)",
                spec -> spec.inExistingNamespace("a"),
                spec -> spec.namespaces(NamespacesSpec.existing("a", "a"))),
            withAndWithoutMesh(
                "inExistingNamespaces(String, String)",
                spec -> spec.inExistingNamespaces("a", "b"),
                spec -> spec.namespaces(NamespacesSpec.existing("a", "b"))),
            withAndWithoutMesh(
                "patch(String, String, PatchOperation[])",
                spec -> spec.patch("Service", "a", PatchOperation.remove("/b")),
                spec -> spec.patch("Service", "a", PatchOperation.remove("/b"))),
            withAndWithoutMesh(
                "label(String, String)",
                spec -> spec.label("a", "1").label("b", "2"),
                spec -> spec.label("a", "1").label("b", "2")),
            withAndWithoutMesh(
                "annotation(String, String)",
                spec -> spec.annotation("a", "1").annotation("b", "2"),
                spec -> spec.annotation("a", "1").annotation("b", "2")),
            withAndWithoutMesh("build()", spec -> spec, spec -> spec),
            changedSpecs(),
            Stream.of(
                new Case(
                    "deployTo(Target)",
                    cluster()
                        .zookeeper(3)
                        .kafka(3)
                        .mesh(OSM)
                        .deployTo(new RecordingTarget())
                        .spec(),
                    start().mesh(OSM).build())))
        .flatMap(Function.identity());
  }

  /** Returns the cases of methods that modify an existing specification. */
  private static Stream<Case> changedSpecs() {
    ClusterSpec spec = RichSpecs.everything();
    ZooKeeperSpec servers = (ZooKeeperSpec) spec.quorum();
    return Stream.of(
        new Case("cluster(ClusterSpec)", cluster(spec).build(), spec),
        specs("named(String)", cluster(spec).named("bills"), spec.toBuilder().name("bills")),
        specs(
            "zookeeper(Consumer)",
            cluster(spec).zookeeper(zookeeper -> zookeeper.servers(7)),
            spec.toBuilder().quorum(servers.toBuilder().servers(7).build())),
        specs(
            "zookeeper(Consumer)",
            cluster(spec).zookeeper(zookeeper -> zookeeper.servers(7)),
            spec.toBuilder().zookeeper(zookeeper -> zookeeper.servers(7))),
        specs(
            "kafka(Consumer)",
            cluster(spec).kafka(kafka -> kafka.topic("audit")),
            spec.toBuilder().kafka(spec.kafka().toBuilder().topic("audit").build())),
        specs(
            "kafka(Consumer)",
            cluster(spec).kafka(kafka -> kafka.topic("audit")),
            spec.toBuilder().kafka(kafka -> kafka.topic("audit"))),
        specs("mesh(MeshSpec)", cluster(spec).mesh(OSM), spec.toBuilder().mesh(OSM)),
        specs(
            "inNamespace(String)",
            cluster(spec).inNamespace("bills"),
            spec.toBuilder().namespaces(NamespacesSpec.single("bills"))));
  }

  @Test
  void addsTopicToExistingSpec() {
    ClusterSpec spec = cluster().zookeeper(3).kafka(kafka -> kafka.brokers(3).topic("a")).build();

    assertThat(cluster(spec).kafka(kafka -> kafka.topic("b")).build())
        .isEqualTo(
            cluster().zookeeper(3).kafka(kafka -> kafka.brokers(3).topic("a").topic("b")).build());
    assertThat(spec.kafka().topics()).hasSize(1);
  }

  @Test
  void replacesElementsWithSameName() {
    ClusterSpec spec =
        cluster("orders")
            .zookeeper(1)
            .kafka(kafka -> kafka.brokers(1).setting("a", "1").topic("a").topic("b"))
            .expose(nodePortPerBroker())
            .expose("second", hostPort())
            .label("team", "one")
            .annotation("team", "one")
            .build();

    assertThat(
            cluster(spec)
                .kafka(kafka -> kafka.setting("a", "2").topic("a", topic -> topic.partitions(2)))
                .expose(clusterIpPerBroker())
                .label("team", "two")
                .annotation("team", "two")
                .build())
        .isEqualTo(
            cluster("orders")
                .zookeeper(1)
                .kafka(kafka ->
                    kafka
                        .brokers(1)
                        .setting("a", "2")
                        .topic("a", topic -> topic.partitions(2))
                        .topic("b"))
                .expose(clusterIpPerBroker())
                .expose("second", hostPort())
                .label("team", "two")
                .annotation("team", "two")
                .build());
    assertThat(cluster(spec).expose(hostPort()).expose(hostPort()).build().listeners()).hasSize(3);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void createsEqualValues(Case values) {
    assertThat(values.fluent()).isEqualTo(values.built());
  }

  @Test
  void coversEveryPublicMethod() {
    Set<String> signatures =
        Stream.of(
                Slipway.class,
                NeedsQuorum.class,
                NeedsKafka.class,
                Sentence.class,
                MeshlessSentence.class,
                VariedSentence.class)
            .flatMap(stage -> Arrays.stream(stage.getDeclaredMethods()))
            .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isBridge())
            .map(FluentApiEquivalenceTest::signature)
            .collect(Collectors.toCollection(TreeSet::new));

    Set<String> covered =
        cases().map(Case::signature).collect(Collectors.toCollection(TreeSet::new));
    assertThat(covered).isEqualTo(signatures);
  }

  private static String signature(Method method) {
    return method.getName()
        + Arrays.stream(method.getParameterTypes())
            .map(Class::getSimpleName)
            .collect(Collectors.joining(", ", "(", ")"));
  }

  @Test
  void createsEqualValuesInAnyOrder() {
    MeshlessSentence start = cluster().zookeeper(3).kafka(3);
    List<ClusterSpec> orders =
        List.of(
            start.mesh(OSM).label("a", "1").expose(nodePortPerBroker()).inNamespace("b").build(),
            start.inNamespace("b").expose(nodePortPerBroker()).label("a", "1").mesh(OSM).build(),
            start.label("a", "1").inNamespace("b").mesh(OSM).expose(nodePortPerBroker()).build());

    assertThat(orders).containsOnly(orders.get(0));
  }

  /** A target that only stores the given specification. */
  private static final class RecordingTarget implements Target<RecordedDeployment> {
    @Override
    public String name() {
      return "recording";
    }

    @Override
    public RecordedDeployment deploy(ClusterSpec spec) {
      return new RecordedDeployment(spec);
    }
  }

  private record RecordedDeployment(ClusterSpec spec) implements Deployment {
    @Override
    public ClusterPlan plan() {
      throw new UnsupportedOperationException("nothing is planned");
    }

    @Override
    public String bootstrapServers() {
      throw new UnsupportedOperationException("nothing runs");
    }

    @Override
    public String bootstrapServers(String listener) {
      throw new UnsupportedOperationException("nothing runs");
    }

    @Override
    public String zookeeperConnect() {
      throw new UnsupportedOperationException("nothing runs");
    }

    @Override
    public VerificationReport verify() {
      throw new UnsupportedOperationException("nothing runs");
    }

    @Override
    public VerificationReport verify(Duration limit) {
      throw new UnsupportedOperationException("nothing runs");
    }

    @Override
    public void close() {}
  }
}
