package dev.slipway.it.kubernetes;

import static dev.slipway.core.model.StorageSpec.persistent;
import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.bitnami.BitnamiRelease;
import dev.slipway.bitnami.Obstacle;
import dev.slipway.bitnami.ReleaseDescription;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.SaslUser;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.render.LightKinds;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.testing.ChartStandIn;
import dev.slipway.testing.ChartStandIn.External;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.TestGroup;
import dev.slipway.testing.Until;
import dev.slipway.verify.existing.Twin;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests takeovers of releases that clients keep using. */
@Tag("cluster")
@Order(1)
class TakeoverClusterTest {
  @RegisterExtension final RealCluster real = RealCluster.connect();

  private ChartStandIn chart(String namespace, int version) {
    return new ChartStandIn(real.client(), real.createNamespace(namespace), version);
  }

  private BitnamiRelease release(ChartStandIn chart) {
    return BitnamiRelease.of(real.client(), chart.namespace(), ChartStandIn.RELEASE)
        .readyWithin(Duration.ofMinutes(10));
  }

  private static ClusterSpec described(BitnamiRelease release) throws Exception {
    // New topics take a moment to get in sync.
    Until.met(() ->
        release.inspect().obstacles().stream()
            .noneMatch(obstacle -> obstacle.place().startsWith("partitions")));
    ReleaseDescription description = release.inspect();
    assertThat(description.obstacles()).isEmpty();
    return description.spec();
  }

  private static void verify(KubernetesDeployment deployment) {
    try (deployment) {
      deployment.verify(Until.LIMIT).orThrow();
    }
  }

  /** Tests a takeover. The group {@code repeat} adds the migration and the upgrade. */
  @Test
  void leadsFromChartWithZooKeeperToKafkaFour(@TempDir Path folder) throws Exception {
    ChartStandIn chart =
        chart("chart-31", 31)
            .zookeeper(1, "chart-31")
            .listeners("INTERNAL", "BROKER")
            .brokers(2)
            .external(External.NODE_PORT)
            .install();
    BitnamiRelease release = release(chart);
    try (ReleaseClients clients = new ReleaseClients(real.client(), chart)) {
      Map<String, String> claims = claims(chart);
      Map<String, String> settings = clients.brokerSettings(100);
      int writes = real.writes();
      ClusterSpec spec = described(release);
      assertThat(real.writes()).isEqualTo(writes);
      assertThat(compiled(release.inspect(), folder)).isEqualTo(spec);
      assertThat(spec.kafka().layout().firstId()).hasValue(100);
      assertThat(Twin.of(spec).spec().kafka().topics())
          .extracting(TopicSpec::name)
          .contains("orders");
      assertThat(release.diff(spec).summary().restarts()).isEqualTo(3);
      ClusterSpec misspelt =
          cluster(spec).kafka(kafka -> kafka.setting("num.io.thread", "8")).build();
      assertThat(release.diff(misspelt).toString()).contains("fix: use num.io.threads");
      assertRefused(
          () ->
              real.target()
                  .deploy(
                      cluster(ChartStandIn.NAME)
                          .zookeeper(1)
                          .kafka(1)
                          .inExistingNamespace(chart.namespace())
                          .build()),
          "collides with a Helm release");
      assertRefused(
          () -> release.takeOver(cluster(spec).kafka(kafka -> kafka.brokers(3)).build()),
          "number of broker nodes: 3 (expected: 2");

      verify(release.takeOver(spec));
      clients.assertUndisturbed("takeover");
      assertThat(differences(settings, clients.brokerSettings(100)))
          .isSubsetOf(
              "broker.id.generation.enable",
              // Kafka's defaults require three brokers.
              "transaction.state.log.replication.factor",
              "transaction.state.log.min.isr",
              "zookeeper.connect");
      assertThat(release.diff(spec).isEmpty()).isTrue();
      assertRefused(
          () -> real.target().deploy(cluster(spec).kafka(kafka -> kafka.brokers(3)).build()),
          "the takeover isn't finished");

      assertThat(release.finish()).isEmpty();
      assertThat(
              real.client()
                  .secrets()
                  .inNamespace(chart.namespace())
                  .withLabel("owner", "helm")
                  .list()
                  .getItems())
          .isEmpty();
      assertThat(
              real.client()
                  .resources(NetworkPolicy.class)
                  .inNamespace(chart.namespace())
                  .withName(ChartStandIn.NAME)
                  .get()
                  .getSpec()
                  .getIngress())
          .hasSize(2);
      assertRefused(release::rollBack, "of Slipway");
      assertThat(real.target().diff(spec).isEmpty()).isTrue();

      if (TestGroup.REPEAT.isSelected()) {
        ClusterSpec kraft =
            cluster(spec)
                .kraft(controllers -> controllers.controllers(1).storage(persistent("1Gi")))
                .build();
        real.target().deploy(kraft).close();
        verify(real.target().deploy(cluster(kraft).kafka(kafka -> kafka.version("4.3.1")).build()));
        clients.assertUndisturbed("migration and upgrade");
      }
      clients.check();
      assertThat(claims(chart)).containsAllEntriesOf(claims);
    }
  }

  @Test
  @Repeat
  void takesOverOldChartWithZooKeeperOfItsOwnThenScales() throws Exception {
    ChartStandIn chart =
        chart("chart-20", 20)
            .version("3.8.1")
            .zookeeper(3, real.createNamespace("chart-20-servers"))
            .brokers(2)
            .install();
    BitnamiRelease release = release(chart);
    try (ReleaseClients clients = new ReleaseClients(real.client(), chart)) {
      ClusterSpec spec = described(release);
      assertThat(spec.kafka().sasl().orElseThrow().users())
          .extracting(SaslUser::name)
          .containsExactly("user1", "user2", "admin");

      verify(release.takeOver(spec));
      clients.assertUndisturbed("takeover");
      assertThat(clients.brokerSettings(0).get("inter.broker.protocol.version")).startsWith("3.8");
      assertThat(release.finish()).isEmpty();
      assertThat(clients.brokerSettings(0).get("inter.broker.protocol.version")).startsWith("3.9");
      assertThat(
              real.client()
                  .secrets()
                  .inNamespace("chart-20-servers")
                  .withLabel("owner", "helm")
                  .list()
                  .getItems())
          .isEmpty();

      ClusterSpec three = cluster(spec).kafka(kafka -> kafka.brokers(3)).build();
      verify(real.target().deploy(three));
      clients.assertUndisturbed("upgrade and scaling");
      clients.check();
    }
  }

  @Test
  @Repeat
  void takesOverDynamicQuorumWithScramThenSecuresIt() throws Exception {
    ChartStandIn chart =
        chart("chart-32", 32)
            .version("4.3.1")
            .combined(3)
            .listeners("SASL_PLAINTEXT", "INTER_BROKER")
            .betweenBrokers("SCRAM-SHA-256")
            .asSubchart()
            .install();
    BitnamiRelease release = release(chart);
    ClusterSpec spec;
    try (ReleaseClients clients = new ReleaseClients(real.client(), chart);
        Admin admin = clients.admin()) {
      spec = described(release);
      Map<String, ?> features =
          admin.describeFeatures().featureMetadata().get().finalizedFeatures();

      verify(release.takeOver(spec));
      release.takeOver(spec).close();
      clients.assertUndisturbed("takeover");
      assertThat(admin.describeFeatures().featureMetadata().get().finalizedFeatures())
          .isEqualTo(features);

      assertThat(release.finish())
          .singleElement()
          .asString()
          .contains("in the chart store, set the value kafka.enabled=false", "helm upgrade shop");
      Until.met(() ->
          !admin.describeFeatures().featureMetadata().get().finalizedFeatures().equals(features));
      assertThat(
              List.<HasMetadata>of(
                  real.client()
                      .secrets()
                      .inNamespace(chart.namespace())
                      .withName("shop-kafka-user-passwords")
                      .get(),
                  real.client()
                      .apps()
                      .statefulSets()
                      .inNamespace(chart.namespace())
                      .withName("shop-kafka-controller")
                      .get()))
          .allSatisfy(object ->
              assertThat(object.getMetadata().getAnnotations())
                  .containsEntry("helm.sh/resource-policy", "keep"));
      clients.check();
    }
    try (KubernetesDeployment secured =
            real.target()
                .deploy(
                    cluster(spec)
                        .secured(security -> security.user("user1", user -> user.consume("orders")))
                        .build());
        Admin admin = Admin.create(secured.clientSettingsAs("user1"))) {
      secured.verify(Until.LIMIT).orThrow();
      assertThat(admin.listTopics().names().get()).containsExactly("orders");
    }
  }

  @Test
  @Repeat
  void returnsStaticQuorumWithLoadBalancersToTheChart(@TempDir Path folder) throws Exception {
    ChartStandIn chart =
        chart("way-back", 31)
            .combined(3)
            .plaintext()
            .brokers(1)
            .listeners("PLAINTEXT", "INTERNAL")
            .external(External.LOAD_BALANCER)
            .install();
    BitnamiRelease release = release(chart);
    try (ReleaseClients clients = new ReleaseClients(real.client(), chart);
        Admin admin = clients.admin()) {
      assertThat(release.inspect().obstacles())
          .extracting(Obstacle::fix)
          .anyMatch(fix -> fix.contains("broker.replicaCount=0"));
      moveAllPartitions(admin, 0, 1);
      chart.removeBrokers();
      Until.met(() -> admin.describeCluster().nodes().get().size() == 3);
      admin.unregisterBroker(100).all().get();
      Until.met(() -> release.inspect().obstacles().isEmpty());
      clients.assertUndisturbed("steps");

      Map<String, String> before = objects(chart);
      ClusterSpec spec = described(release);
      assertThat(compiled(release.inspect(), folder)).isEqualTo(spec);
      assertThat(spec.listeners().get(0).exposure()).isInstanceOf(LoadBalancerPerBroker.class);

      verify(release.takeOver(spec));
      clients.assertUndisturbed("takeover");
      release.rollBack();
      clients.assertUndisturbed("way back");
      assertThat(objects(chart)).containsExactlyInAnyOrderEntriesOf(before);
      assertThat(described(release)).isEqualTo(spec);
      clients.check();
    }
  }

  @Test
  @Repeat
  void refusesCombinedNodesBesideBrokersWithStepsThatWork() throws Exception {
    ChartStandIn chart =
        chart("dedicated", 31).combined(1).brokers(2).external(External.NODE_PORT).install();
    BitnamiRelease release = release(chart);
    try (ReleaseClients clients = new ReleaseClients(real.client(), chart);
        Admin admin = clients.admin()) {
      assertThat(release.inspect().obstacles())
          .extracting(Obstacle::fix)
          .anyMatch(fix -> fix.contains("controller.controllerOnly=true"));
      moveAllPartitions(admin, 100, 101);
      chart.dedicateControllers();
      // A broker that still has the controller's old address is about to be fenced.
      Until.met(() ->
          admin.describeMetadataQuorum().quorumInfo().get().observers().stream()
              .map(QuorumInfo.ReplicaState::replicaId)
              .toList()
              .containsAll(List.of(100, 101)));
      admin.unregisterBroker(0).all().get();
      Until.met(() -> release.inspect().obstacles().isEmpty());
      clients.assertUndisturbed("steps");

      ClusterSpec spec = described(release);
      assertThat(spec.quorum()).isInstanceOf(KraftSpec.class);
      verify(release.takeOver(spec));
      assertThat(release.finish()).isEmpty();
      clients.assertUndisturbed("takeover");
      clients.check();
    }
  }

  @Test
  @Repeat
  void goesOnOrBackAfterKillInEachStage() throws Exception {
    ChartStandIn chart =
        chart("killed", 31)
            .zookeeper(1, "killed")
            .brokers(2)
            .external(External.NODE_PORT)
            .install();
    BitnamiRelease release = release(chart);
    try (ReleaseClients clients = new ReleaseClients(real.client(), chart)) {
      Map<String, String> before = objects(chart);
      ClusterSpec spec = described(release);
      TakeoverProgram.killAt(chart.namespace(), "takeOver", "its pods keep running");
      release.rollBack();
      assertThat(objects(chart)).containsExactlyInAnyOrderEntriesOf(before);

      for (String message :
          List.of(
              "objects for a rollback",
              "have the label",
              "StatefulSets are applied",
              "broker 2 of 2")) {
        TakeoverProgram.killAt(chart.namespace(), "takeOver", message);
      }
      assertRefused(() -> System.out.println(release.finish()), "phase REPLACING");
      for (String message :
          List.of("is restored", "restart: shop-kafka-broker", "objects of the release")) {
        TakeoverProgram.killAt(chart.namespace(), "rollBack", message);
      }
      clients.assertUndisturbed("kills");

      verify(release.takeOver(spec));
      TakeoverProgram.killAt(chart.namespace(), "finish", "detached");
      assertRefused(release::rollBack, "can no longer be repeated or rolled back");
      assertThat(release.finish()).isEmpty();
      clients.assertUndisturbed("takeover");
      clients.check();
    }
  }

  @Test
  @Repeat
  void takesOverPlaintextClientsAclsAndUnevenReplicas() throws Exception {
    String superUsers = "User:ANONYMOUS;User:inter_broker_user;User:controller_user";
    ChartStandIn chart =
        chart("common", 32)
            .version("4.3.1")
            .controllers(1)
            .brokers(2)
            .plaintextClients()
            .external(External.NODE_PORT)
            .setting(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .setting("super.users", superUsers)
            .setting("allow.everyone.if.no.acl.found", "false")
            .variable("KAFKA_CFG_UNCLEAN_LEADER_ELECTION_ENABLE", "true")
            .install();
    BitnamiRelease release = release(chart);
    try (ReleaseClients clients = new ReleaseClients(real.client(), chart);
        Admin admin = clients.admin()) {

      admin.createTopics(List.of(new NewTopic("uneven", 2, (short) 2))).all().get();
      admin
          .alterPartitionReassignments(
              Map.of(
                  new TopicPartition("uneven", 1),
                  Optional.of(new NewPartitionReassignment(List.of(100)))))
          .all()
          .get();
      Until.met(() -> release.inspect().omissions().toString().contains("none is stated: uneven"));
      ClusterSpec spec = described(release);
      assertThat(spec.kafka().settings()).containsEntry("super.users", superUsers);
      assertThat(spec.toString()).doesNotContain("unclean");
      assertThat(release.diff(spec).toString())
          .contains("must still be available: apache/kafka:4.3.1");
      assertRefused(
          () ->
              release.takeOver(
                  cluster(spec)
                      .kafka(
                          kafka -> kafka.topic("uneven", topic -> topic.partitions(2).replicas(1)))
                      .build()),
          "can't lower the replication factor to 1");

      verify(release.takeOver(spec));
      clients.assertUndisturbed("takeover");
      assertThat(admin.describeTopics(List.of("uneven")).topicNameValues().values())
          .allMatch(topic ->
              topic
                      .toCompletionStage()
                      .toCompletableFuture()
                      .join()
                      .partitions()
                      .get(0)
                      .replicas()
                      .size()
                  == 2);
      clients.check();
    }
  }

  @Test
  @Repeat
  void startsNoBrokerWithoutItsData() throws Exception {
    ChartStandIn chart = chart("chart-23", 23).combined(1).plaintext().install();
    BitnamiRelease release = release(chart);
    Until.met(() -> release.inspect().obstacles().isEmpty());
    try (KubernetesDeployment kafka = release.takeOver(described(release))) {
      kafka.verify(Until.LIMIT).orThrow();
      assertThat(kafka.plan().clusterId()).contains("kafka_cluster_id_test1");
    }
    new PodShell(real.client(), chart.namespace(), "shop-kafka-0")
        .run("mv /var/lib/kafka/data/data/meta.properties /var/lib/kafka/data/");
    PodResource pod = real.client().pods().inNamespace(chart.namespace()).withName("shop-kafka-0");
    pod.delete();

    pod.waitUntilCondition(
        there -> there != null && PodHealth.ended(there).isPresent(), 5, TimeUnit.MINUTES);
    assertThat(pod.getLog())
        .contains("The volume lacks /var/lib/kafka/data/data/meta.properties")
        .doesNotContain("Formatting");
  }

  private static void moveAllPartitions(Admin admin, int first, int second) throws Exception {
    Set<String> names = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
    Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
    for (TopicDescription topic : admin.describeTopics(names).allTopicNames().get().values()) {
      for (int partition = 0; partition < topic.partitions().size(); partition++) {
        List<Integer> replicas =
            partition % 2 == 0 ? List.of(first, second) : List.of(second, first);
        moves.put(
            new TopicPartition(topic.name(), partition),
            Optional.of(new NewPartitionReassignment(replicas)));
      }
    }
    admin.alterPartitionReassignments(moves).all().get();
    Until.met(() -> admin.listPartitionReassignments().reassignments().get().isEmpty());
  }

  private static void assertRefused(Runnable call, String message) {
    assertThatThrownBy(call::run).isInstanceOf(ApplyException.class).hasMessageContaining(message);
  }

  private static List<String> differences(Map<String, String> before, Map<String, String> after) {
    return before.keySet().stream()
        .filter(key -> !Objects.requireNonNull(before.get(key)).equals(after.get(key)))
        .toList();
  }

  private Map<String, String> claims(ChartStandIn chart) {
    return real
        .client()
        .persistentVolumeClaims()
        .inNamespace(chart.namespace())
        .list()
        .getItems()
        .stream()
        .collect(
            Collectors.toMap(
                claim -> claim.getMetadata().getName(), claim -> claim.getMetadata().getUid()));
  }

  /** Returns all that Helm or a user could notice of the objects, by their names. */
  private Map<String, String> objects(ChartStandIn chart) {
    Map<String, String> objects = new TreeMap<>();
    Stream.<Class<? extends HasMetadata>>concat(
            LightKinds.of(ServerVersion.of("1.36")).stream(),
            Stream.of(StatefulSet.class, PersistentVolumeClaim.class))
        .flatMap(kind ->
            real.client().resources(kind).inNamespace(chart.namespace()).list().getItems().stream())
        .forEach(object -> {
          JsonNode json =
              real.client().getKubernetesSerialization().convertValue(object, JsonNode.class);
          objects.put(
              Ownership.named(object),
              List.of(
                      new TreeMap<>(object.getMetadata().getLabels()),
                      new TreeMap<>(object.getMetadata().getAnnotations()),
                      json.path("spec"),
                      json.path("data"),
                      object.getMetadata().getManagedFields().stream()
                          .filter(entry -> entry.getSubresource() == null)
                          .map(ManagedFieldsEntry::getManager)
                          .sorted()
                          .toList())
                  .toString());
        });
    return objects;
  }

  private static Object compiled(ReleaseDescription description, Path folder) throws Exception {
    Path source = Files.writeString(folder.resolve("Release.java"), description.toJava("Release"));
    assertThat(Files.readString(source)).doesNotContain(ChartStandIn.USERS.values());
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    null,
                    null,
                    "-proc:none",
                    "-cp",
                    System.getProperty("java.class.path"),
                    source.toString()))
        .as(Files.readString(source))
        .isZero();
    try (URLClassLoader loader =
        new URLClassLoader(
            new URL[] {folder.toUri().toURL()}, TakeoverClusterTest.class.getClassLoader())) {
      return loader.loadClass("Release").getMethod("spec").invoke(null);
    }
  }
}
