package dev.slipway.strimzi;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.dsl.NeedsKafka;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.session.TargetOptions;
import dev.slipway.strimzi.internal.deploying.ResourceClient;
import dev.slipway.strimzi.internal.deploying.StatusReader;
import dev.slipway.strimzi.internal.deploying.TestWriters;
import dev.slipway.strimzi.internal.resource.ApiVersion;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.testing.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs on a cluster with a real Strimzi operator that watches all namespaces. With Strimzi 0.45 the
 * cluster has three ZooKeeper servers, otherwise three dedicated controllers. The steps build on
 * each other.
 */
@Tag("strimzi")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OperatorTest {
  private static final String NAME = "orders";

  private final KubernetesClient client = TestCluster.clientBuilder().build();
  private final StrimziTarget target = StrimziTarget.of(client).progress(System.out::println);
  private final boolean usesZooKeeper =
      ResourceClient.of(TestWriters.in(client, NAME), new Names(NAME, NAME)).api()
          == ApiVersion.V1BETA2;
  private final String namespace = "strimzi-test-" + Long.toString(System.currentTimeMillis(), 36);

  private StrimziDeployment first;
  private Ledger ledger;

  private static <B extends NodeSpec.Builder<B>> B small(B nodes) {
    return nodes
        .storage(persistent("1Gi"))
        .resources(resources -> resources.heap("256Mi").cpu("200m"));
  }

  private ClusterSpec spec(int brokers, Consumer<KafkaSpec.Builder> options) {
    NeedsKafka quorum =
        usesZooKeeper
            ? cluster(NAME).zookeeper(zookeeper -> small(zookeeper.servers(3)))
            : cluster(NAME).kraft(kraft -> small(kraft.controllers(3)));
    return quorum
        .kafka(kafka ->
            options.accept(
                small(kafka.brokers(brokers)).topic("payments", topic -> topic.partitions(4))))
        .expose(nodePortPerBroker())
        .secured(security ->
            security
                .listener("external", Authentication.SCRAM_SHA_512)
                .user(
                    "checkout",
                    user -> user.authentication(Authentication.SCRAM_SHA_512).produce("payments"))
                .user(
                    "billing",
                    user -> user.authentication(Authentication.MUTUAL_TLS).produce("payments")))
        .monitoring(monitoring -> {})
        .inNamespace(namespace)
        .build();
  }

  private ClusterSpec changed(int brokers) {
    return spec(brokers, kafka -> kafka.setting("log.retention.ms", "7200000"));
  }

  private static void send(Map<String, Object> settings, String topic) throws Exception {
    try (Producer<String, String> producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>(topic, "a")).get();
    }
  }

  private static void assertDataAtRisk(ThrowingCallable call, String subject) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            ApplyException.class, e -> assertThat(e.code()).isEqualTo(FailureCode.DATA_AT_RISK))
        .hasMessageContaining(subject);
  }

  @AfterAll
  void deleteNamespace() {
    client.namespaces().withName(namespace).delete();
    client.close();
  }

  @BeforeAll
  void deploy() {
    first = target.deploy(spec(3, kafka -> kafka.topic("Kept_Topic")));
    ledger = Ledger.open(first);
  }

  @Test
  @Order(1)
  void passesVerification() {
    System.out.println(first.verify(Duration.ofMinutes(2)).orThrow());
    assertThat(first.diagnose().isHealthy()).isTrue();
    assertThat(target.diff(spec(3, kafka -> kafka.topic("Kept_Topic"))).isEmpty()).isTrue();
    assertThat(target.read(NAME, namespace).omissions()).isEmpty();
  }

  @Test
  @Order(2)
  void limitsUsers() throws Exception {
    for (String user : List.of("checkout", "billing")) {
      send(first.clientSettingsAs(user), "payments");
      assertThatThrownBy(() -> send(first.clientSettingsAs(user), "Kept_Topic"))
          .hasCauseInstanceOf(TopicAuthorizationException.class);
    }
  }

  @Test
  @Order(3)
  void changesSettingAndKeepsTopic() throws Exception {
    try (StrimziDeployment deployment = target.deploy(changed(3));
        Admin admin = Admin.create(deployment.clientSettings())) {
      ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
      assertThat(admin.describeConfigs(List.of(broker)).all().get().values())
          .extracting(config -> config.get("log.retention.ms").value())
          .containsExactly("7200000");
      ledger.awaitMore(100);
      assertThat(admin.listTopics().names().get()).contains("Kept_Topic");
    }
  }

  @Test
  @Order(4)
  void addsAndRemovesBrokerWithPartitions() throws Exception {
    try (StrimziDeployment four = target.deploy(changed(4));
        Admin admin = Admin.create(four.clientSettings())) {
      admin
          .createTopics(List.of(new NewTopic("on-new-broker", Map.of(0, List.of(3, 0, 1)))))
          .all()
          .get();
      four.verify(Duration.ofMinutes(2)).orThrow();
      send(four.clientSettings(), "on-new-broker");
    }
    try (StrimziDeployment three = target.deploy(changed(3))) {
      assertThat(
              client
                  .pods()
                  .inNamespace(namespace)
                  .withName(new Names(NAME, namespace).pod(NodeRole.BROKER, 3))
                  .get())
          .isNull();
      three.verify(Duration.ofMinutes(2)).orThrow();
      ledger.awaitMore(100);
      ledger.check();
    }
  }

  @Test
  @Order(5)
  void servesBackupAndPage(@TempDir Path folder) throws Exception {
    try (StrimziDeployment attached = target.attach(NAME, namespace)) {
      assertThat(attached.backup().to(folder).records()).isGreaterThanOrEqualTo(ledger.size());
      assertThat(attached.page().isClosed()).isFalse();
      assertThat(
              new StatusReader(
                      TargetContext.of(
                          TargetOptions.of(client, WaitLimit.exact(Duration.ofMinutes(1))),
                          ClusterRef.existing(NAME, namespace)),
                      attached.plan())
                  .read(Optional.empty())
                  .nodes())
          .hasSize(6)
          .allMatch(node -> node.problem().isEmpty() && !node.node().lastLogLines().isEmpty());
    }
  }

  @Test
  @Order(6)
  void returnsWithRecordsAfterDeletion() throws Exception {
    first.delete();
    assertThat(client.pods().inNamespace(namespace).list().getItems()).isEmpty();

    StrimziDeployment again = target.deploy(changed(3));

    ledger.check(again);
    again.deleteWithVolumes();
    client
        .namespaces()
        .withName(namespace)
        .waitUntilCondition(Objects::isNull, 5, TimeUnit.MINUTES);
  }

  @Test
  @Order(7)
  void namesUsersAndSettingsThatOperatorWouldDelete() throws Exception {
    ClusterSpec open =
        ephemeralByDefault(
            cluster("open")
                .kraft()
                .kafka(kafka ->
                    kafka.brokers(1).resources(resources -> resources.heap("256Mi").cpu("200m")))
                .expose(loadBalancerPerBroker().openToAll())
                .inNamespace(namespace + "-open")
                .build());
    StrimziDeployment deployment = target.deploy(open);
    try (Admin admin = Admin.create(deployment.clientSettings())) {
      admin
          .alterUserScramCredentials(
              List.of(
                  new UserScramCredentialUpsertion(
                      "by-hand",
                      new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096),
                      "password")))
          .all()
          .get();
      deployment.verify(Duration.ofMinutes(2)).orThrow();

      assertDataAtRisk(
          () -> target.deploy(open.toBuilder().security(security -> {}).build()), "by-hand");
      admin
          .createTopics(
              List.of(new NewTopic("archive", 1, (short) 1).configs(Map.of("retention.ms", "-1"))))
          .all()
          .get();
      assertDataAtRisk(
          () ->
              target.deploy(
                  open.toBuilder()
                      .kafka(open.kafka().toBuilder().topic("archive").build())
                      .build()),
          "retention.ms=-1");
    } finally {
      deployment.deleteWithVolumes();
    }
  }
}
