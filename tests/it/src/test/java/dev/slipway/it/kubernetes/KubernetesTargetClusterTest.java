package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.existing;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ControllerPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.dsl.NeedsKafka;
import dev.slipway.it.embedded.MetadataMode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("cluster")
class KubernetesTargetClusterTest {
  private static final String TOPIC = "orders";
  private static final int PARTITIONS = 6;

  @RegisterExtension final RealCluster real = RealCluster.connect();

  /** Returns a target that makes these namespaces enforce the restricted Pod Security Standard. */
  private KubernetesTarget target(String... restricted) {
    return real.target().patched(RealCluster.restrictedNamespaces(restricted));
  }

  private ClusterSpec spec(MetadataMode mode, String name, String... settings) {
    real.registerNamespace(name);
    return ephemeralByDefault(
        mode.begin(name, 3)
            .kafka(kafka -> {
              kafka.brokers(3).topic(TOPIC, topic -> topic.partitions(PARTITIONS));
              for (int i = 0; i < settings.length; i += 2) {
                kafka.setting(settings[i], settings[i + 1]);
              }
            })
            .expose(nodePortPerBroker())
            .build());
  }

  @ParameterizedTest
  @Repeat
  @MethodSource("dev.slipway.it.embedded.MetadataMode#zooKeeper")
  void writesNothingTheSecondTime(MetadataMode mode) {
    String name = mode.named("twice");
    ClusterSpec spec = spec(mode, name);

    try (KubernetesDeployment kafka = target(name).deploy(spec)) {
      kafka.verify(Until.LIMIT).orThrow();
      assertThat(topics(kafka)).contains(TOPIC);
      assertThat(target(name).diff(spec).isEmpty()).isTrue();
    }
    Map<String, String> before = uids(name);
    int written = real.writes();
    int requested = real.requests();

    try (KubernetesDeployment again = target(name).deploy(spec)) {
      assertThat(real.writes()).isEqualTo(written);
      assertThat(real.requests() - requested).isLessThan(50);
      assertThat(uids(name)).isEqualTo(before).hasSize(6);
      again.verify(Until.LIMIT).orThrow();
    }
  }

  /**
   * Tests a rolling upgrade without ZooKeeper. {@link LifecycleClusterTest} includes one with
   * ZooKeeper.
   */
  @ParameterizedTest
  @MethodSource("dev.slipway.it.embedded.MetadataMode#combined")
  @Repeat
  void upgradesBrokersWithoutRecordLoss(MetadataMode mode) throws Exception {
    String name = mode.named("rolling");
    boolean zookeeper = mode == MetadataMode.ZOOKEEPER;
    ClusterSpec older = versioned(spec(mode, name), zookeeper ? "3.8.1" : "3.9.2");
    ClusterSpec newer = versioned(older, zookeeper ? "3.9.2" : "4.3.1");
    try (KubernetesDeployment kafka = target(name).deploy(older)) {
      Map<String, String> before = uids(name);
      assertThat(target(name).diff(newer).steps())
          .extracting(Step::kind)
          .contains(Kind.RESTART)
          .endsWith(zookeeper ? Kind.FINISH : Kind.FINALIZE);
      Traffic traffic = Traffic.start(kafka.bootstrapServers(), TOPIC);

      target(name).deploy(newer).close();

      assertThat(traffic.lost(PARTITIONS)).isEmpty();
      assertThat(traffic.acknowledgedCount()).isPositive();
      Map<String, String> after = uids(name);
      assertThat(changed(before, after))
          .containsExactlyInAnyOrderElementsOf(
              before.keySet().stream()
                  .filter(pod -> !pod.startsWith(name + "-zookeeper"))
                  .toList());
      kafka.verify(Until.LIMIT).orThrow();
      try (Admin admin = Admin.create(kafka.clientSettings())) {
        if (zookeeper) {
          assertThat(protocolVersion(admin)).startsWith("3.9");
        } else {
          assertThat(metadataVersion(admin)).isEqualTo(newestMetadataVersion(admin));
        }
      }
      assertThat(target(name).diff(newer).isEmpty()).isTrue();
      assertThatThrownBy(() -> target(name).diff(older))
          .isInstanceOf(InvalidPlanException.class)
          .hasMessageContaining("PLAN-054");
    }
  }

  @Test
  @Repeat
  void downgradesBeforeProtocolUpgrade() {
    ClusterSpec older = versioned(spec(MetadataMode.ZOOKEEPER, "back"), "3.8.1");
    ClusterSpec held =
        versioned(
            spec(MetadataMode.ZOOKEEPER, "back", "inter.broker.protocol.version", "3.8"), "3.9.2");
    target("back").deploy(older).close();
    target("back").deploy(held).close();

    try (KubernetesDeployment kafka = target("back").deploy(older)) {
      kafka.verify(Until.LIMIT).orThrow();
    }
  }

  /**
   * Tests a downgrade before the features are finalized. Meanwhile a setting of a topic is removed
   * and set again.
   */
  @Test
  @Repeat
  void downgradesBeforeFeaturesAreFinalized() throws Exception {
    real.registerNamespace("held");
    ClusterSpec older = combinedBroker("3.9.2", Map.of("retention.ms", "60000"));
    ClusterSpec newer = combinedBroker("4.3.1", Map.of());
    KubernetesTarget holding = target("held").holdBeforeFinalizing();
    try (KubernetesDeployment kafka = target("held").deploy(older);
        Admin admin = Admin.create(kafka.clientSettings())) {
      assertThat(retention(admin)).isEqualTo("60000");
      int before = metadataVersion(admin);

      holding.deploy(newer).close();

      assertThat(metadataVersion(admin)).isEqualTo(before).isLessThan(newestMetadataVersion(admin));
      assertThat(retention(admin)).isEqualTo("604800000");
      assertThat(holding.diff(newer).isEmpty()).isTrue();
      target("held").deploy(older).close();
      assertThat(retention(admin)).isEqualTo("60000");
      target("held").deploy(newer).close();
      assertThat(metadataVersion(admin)).isEqualTo(newestMetadataVersion(admin));
      assertThatThrownBy(() -> target("held").diff(older)).hasMessageContaining("PLAN-054");
    }
  }

  @Test
  @Repeat
  void downgradesNodesThatWereFormattedDuringHold() throws Exception {
    real.registerNamespace("formatted");
    BiFunction<String, Integer, ClusterSpec> spec =
        (version, nodes) ->
            cluster("formatted")
                .kraft()
                .kafka(kafka -> kafka.brokers(nodes).version(version).storage(persistent("1Gi")))
                .expose(nodePortPerBroker())
                .build();
    KubernetesTarget target = target("formatted");
    target.deploy(spec.apply("3.9.2", 1)).close();
    target.holdBeforeFinalizing().deploy(spec.apply("4.3.1", 1)).close();
    target.holdBeforeFinalizing().deploy(spec.apply("4.3.1", 3)).close();

    try (KubernetesDeployment kafka = target.deploy(spec.apply("3.9.2", 3));
        Admin admin = Admin.create(kafka.clientSettings())) {
      kafka.verify().orThrow();
      assertThat(admin.describeMetadataQuorum().quorumInfo().get().voters()).hasSize(3);
      assertThat(metadataVersion(admin)).isEqualTo(newestMetadataVersion(admin));
    }
  }

  private static ClusterSpec combinedBroker(String version, Map<String, String> settings) {
    return cluster("held")
        .kraft()
        .kafka(kafka ->
            kafka
                .brokers(1)
                .version(version)
                .storage(persistent("1Gi"))
                .topic(TOPIC, topic -> topic.settings(settings)))
        .expose(nodePortPerBroker())
        .build();
  }

  private static String retention(Admin admin) throws Exception {
    ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
    return admin
        .describeConfigs(List.of(topic))
        .all()
        .get()
        .values()
        .iterator()
        .next()
        .get("retention.ms")
        .value();
  }

  /**
   * Tests the advice after controllers have left the quorum. Kafka considers them in feature
   * upgrades while they are registered, and before 4.4 it never removes the registration.
   */
  @Test
  @Repeat
  void explainsHowToUnregisterRemovedControllers() throws Exception {
    real.registerNamespace("ghosts");
    List<String> messages = new CopyOnWriteArrayList<>();
    KubernetesTarget target = target("ghosts").progress(event -> messages.add(event.message()));
    try (KubernetesDeployment three = target.deploy(withControllers(3, "3.9.2"))) {
      // Makes another controller the leader, which then leaves.
      three.controller(ControllerPlan.FIRST_ID).stop();
      three.controller(ControllerPlan.FIRST_ID).start();
    }
    target.deploy(withControllers(1, "3.9.2")).close();

    try (KubernetesDeployment kafka = target.deploy(withControllers(1, "4.3.1"));
        Admin admin = Admin.create(kafka.clientSettings())) {
      assertThat(messages)
          .filteredOn(message -> message.startsWith("the cluster keeps its feature versions"))
          .singleElement()
          .asString()
          .contains("deploy the former number of controllers, and then the lower number");
      assertThat(metadataVersion(admin)).isLessThan(newestMetadataVersion(admin));

      target.deploy(withControllers(3, "4.3.1")).close();
      assertThat(metadataVersion(admin)).isEqualTo(newestMetadataVersion(admin));
    }
  }

  private static ClusterSpec withControllers(int number, String version) {
    return cluster("ghosts")
        .kraft(kraft -> kraft.controllers(number).storage(persistent("1Gi")))
        .kafka(kafka -> kafka.brokers(1).version(version).storage(persistent("1Gi")))
        .expose(nodePortPerBroker())
        .build();
  }

  @Test
  @Repeat
  void scalesZooKeeperOneServerAtATime() throws Exception {
    ClusterSpec three = spec(MetadataMode.ZOOKEEPER, "ensemble");
    ClusterSpec five = cluster(three).zookeeper(servers -> servers.servers(5)).build();
    try (KubernetesDeployment kafka = target("ensemble").deploy(three)) {
      Traffic traffic = Traffic.start(kafka.bootstrapServers(), TOPIC);
      assertThat(target("ensemble").diff(five).steps())
          .extracting(Step::kind)
          .endsWith(Kind.REPEAT);

      try (KubernetesDeployment more = target("ensemble").deploy(five)) {
        more.verify(Until.LIMIT).orThrow();
        assertThat(more.plan().servers()).hasSize(5);
        assertThat(target("ensemble").diff(five).isEmpty()).isTrue();
      }
      try (KubernetesDeployment fewer = target("ensemble").deploy(three)) {
        fewer.verify(Until.LIMIT).orThrow();
        assertThat(uids("ensemble")).hasSize(6);
        assertThat(target("ensemble").diff(three).isEmpty()).isTrue();
      }

      assertThat(traffic.lost(PARTITIONS)).isEmpty();
    }
  }

  /**
   * Tests scaling up from a single broker, whose topics have one replica: Kafka must not require
   * more in-sync replicas than a partition has.
   */
  @Test
  @Repeat
  void scalesUpFromOneBroker() throws Exception {
    real.registerNamespace("grown");
    ClusterSpec one =
        ephemeralByDefault(
            cluster("grown")
                .zookeeper(1)
                .kafka(kafka -> kafka.brokers(1).version("3.8.1").topic(TOPIC, topic -> {}))
                .expose(nodePortPerBroker())
                .build());
    target("grown").deploy(one).close();

    try (KubernetesDeployment kafka =
        target("grown").deploy(cluster(one).kafka(more -> more.brokers(3)).build())) {
      kafka.verify(Until.LIMIT).orThrow();
      Traffic traffic = Traffic.start(kafka.bootstrapServers(), TOPIC);
      traffic.awaitAcknowledged(10);
      assertThat(traffic.lost(1)).isEmpty();
    }
  }

  @Test
  @Repeat
  void revertsFailedUpgrade() {
    ClusterSpec older = versioned(spec(MetadataMode.BROKERS, "nothing"), "3.9.2");
    ClusterSpec newer = versioned(older, "4.3.1");
    ClusterSpec nowhere =
        newer.toBuilder()
            .kafka(newer.kafka().toBuilder().image("example.com/none:4.3.1").build())
            .build();
    target("nothing").deploy(older).close();
    TimedOut.assertError(
        target("nothing"),
        nowhere,
        FailureCode.NODES_NOT_READY,
        error -> error.hasMessageContaining("example.com/none"));

    try (KubernetesDeployment kafka = target("nothing").deploy(older)) {
      kafka.verify(Until.LIMIT).orThrow();
    }
  }

  private static ClusterSpec versioned(ClusterSpec spec, String version) {
    return spec.toBuilder().kafka(spec.kafka().toBuilder().version(version).build()).build();
  }

  private static String protocolVersion(Admin admin) throws Exception {
    ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "0");
    return admin
        .describeConfigs(List.of(broker))
        .all()
        .get()
        .values()
        .iterator()
        .next()
        .get("inter.broker.protocol.version")
        .value();
  }

  private static int metadataVersion(Admin admin) throws Exception {
    FinalizedVersionRange used =
        admin
            .describeFeatures()
            .featureMetadata()
            .get()
            .finalizedFeatures()
            .get("metadata.version");
    return used == null ? 0 : used.maxVersionLevel();
  }

  private static int newestMetadataVersion(Admin admin) throws Exception {
    SupportedVersionRange known =
        admin
            .describeFeatures()
            .featureMetadata()
            .get()
            .supportedFeatures()
            .get("metadata.version");
    return known == null ? -1 : known.maxVersion();
  }

  @Test
  void reusesKeptVolumesOfCombinedBroker() throws InterruptedException {
    reuseKeptVolumes(MetadataMode.BROKERS);
  }

  @Test
  @Repeat
  void reusesKeptVolumesWithZooKeeper() throws InterruptedException {
    reuseKeptVolumes(MetadataMode.ZOOKEEPER);
  }

  private void reuseKeptVolumes(MetadataMode mode) throws InterruptedException {
    String name = real.registerNamespace(mode.named("keep"));
    NeedsKafka kept =
        mode == MetadataMode.ZOOKEEPER
            ? cluster(name).zookeeper(zookeeper -> zookeeper.servers(1).storage(persistent("1Gi")))
            : mode.begin(name, 1);
    ClusterSpec spec =
        kept.kafka(kafka -> kafka.brokers(1).storage(persistent("1Gi")).topic(TOPIC))
            .expose(nodePortPerBroker())
            .build();
    KubernetesDeployment first = target(name).deploy(spec);
    Traffic traffic = Traffic.start(first.bootstrapServers(), TOPIC);
    traffic.awaitAcknowledged(10);
    traffic.stop();

    first.delete();
    assertThat(real.client().pods().inNamespace(name).list().getItems()).isEmpty();
    assertThat(real.client().persistentVolumeClaims().inNamespace(name).list().getItems())
        .isNotEmpty();

    try (KubernetesDeployment again = target(name).deploy(spec)) {
      again.verify(Until.LIMIT).orThrow();
      assertThat(TopicContents.of(again.bootstrapServers(), TOPIC))
          .hasSize(traffic.acknowledgedCount());
      again.deleteWithVolumes();
    }
    assertThat(real.client().persistentVolumeClaims().inNamespace(name).list().getItems())
        .allMatch(claim -> claim.getMetadata().getDeletionTimestamp() != null);
  }

  @Test
  @Repeat
  void usesTwoNamespacesAndSharedZooKeeper() {
    real.registerNamespace("guide-zk");
    real.registerNamespace("guide-kafka");
    real.registerNamespace("second");
    ClusterSpec guide =
        ephemeralByDefault(
            cluster("guide")
                .zookeeper(zookeeper -> zookeeper.servers(1).chroot("/kafka-root"))
                .kafka(1)
                .inNamespaces("guide-zk", "guide-kafka")
                .build());
    try (KubernetesDeployment first = target("guide-zk", "guide-kafka").deploy(guide)) {
      first.verify(Until.LIMIT).orThrow();
      String connect = first.plan().servers().get(0).client().toString();
      ClusterSpec second =
          ephemeralByDefault(
              cluster("second").zookeeper(existing(connect, "/second")).kafka(1).build());

      try (KubernetesDeployment other = target("second").deploy(second)) {
        other.verify(Until.LIMIT).orThrow();
      }
      first.verify(Until.LIMIT).orThrow();
    }
  }

  @Test
  @Repeat
  void attachesWithoutLocalState() {
    target("attached").deploy(spec(MetadataMode.CONTROLLERS, "attached")).close();

    try (KubernetesDeployment kafka = target().attach("attached")) {
      assertThat(kafka.plan().brokers()).hasSize(3);
      kafka.verify(Until.LIMIT).orThrow();
    }
  }

  private Map<String, String> uids(String namespace) {
    return real.client().pods().inNamespace(namespace).list().getItems().stream()
        .collect(
            Collectors.toMap(
                pod -> pod.getMetadata().getName(), (Pod pod) -> pod.getMetadata().getUid()));
  }

  private static List<String> changed(Map<String, String> before, Map<String, String> after) {
    return before.keySet().stream()
        .filter(pod -> !Objects.equals(before.get(pod), after.get(pod)))
        .toList();
  }

  private static List<String> topics(KubernetesDeployment kafka) {
    try (Admin admin =
        Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers("external")))) {
      return List.copyOf(admin.listTopics().names().get());
    } catch (InterruptedException | java.util.concurrent.ExecutionException e) {
      throw new IllegalStateException("topics could not be listed", e);
    }
  }
}
