package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.ManagedClusterStatus;
import dev.slipway.kubernetes.ManagedClusterStatus.Phase;
import dev.slipway.kubernetes.change.ChangedValue;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests updates of the stored specification, with faults and second callers. */
@Tag("api-server")
class UpdateSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final String namespace = simulation.namespace;
  private final ClusterSpec plain = Layout.COMBINED.spec(namespace);
  private final Caller caller = new Caller(simulation);
  private final KubernetesTarget target = caller.target;

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  @Repeat
  void losesNoTeamOfConcurrentCallers() throws Exception {
    try (KubernetesDeployment kept = target.deploy(Pair.SECURING.after.apply(plain))) {
      List<Caller> processes = List.of(caller, new Caller(simulation));
      List<Future<Optional<RuntimeException>>> calls =
          IntStream.range(0, 6)
              .mapToObj(i ->
                  processes
                      .get(i % 2)
                      .begin(own -> own.update(Layout.CLUSTER, namespace, team("team-" + i))))
              .toList();
      for (Future<Optional<RuntimeException>> call : calls) {
        assertThat(call.get()).isEmpty();
      }

      IntStream.range(0, 6).forEach(i -> assertHasTeam("team-" + i));
      assertThat(kept.spec().kafka().topics()).hasSize(8);
      assertThat(kept.clientSettingsAs("team-5")).containsKey("sasl.jaas.config");
      assertComplete();

      update(spec -> spec.withoutUser("team-0"));
      assertThat(simulation.kafka.passwords).doesNotContainKey("team-0");
      assertComplete();

      update(spec -> cluster(spec).kafka(4).build());
      assertThat(kept.nodes()).hasSize(4);
      assertThat(kept.bootstrapServers().split(",", -1)).hasSize(4);
    }
  }

  @Test
  void refusesOnlyRetentionThatFalls() {
    target.deploy(plain).close();
    update(events(Map.of("retention.ms", "60000", "cleanup.policy", "compact, delete")));

    update(events(Map.of("retention.ms", "+60000", "cleanup.policy", "delete,compact")));
    update(events(Map.of()));
    update(events(Map.of("retention.ms", "604800001")));

    assertThatThrownBy(() -> update(events(Map.of())))
        .satisfies(hasCode(FailureCode.NOT_APPROVED))
        .hasMessageContaining("retention.ms");
    assertComplete();
  }

  private static UnaryOperator<ClusterSpec> events(Map<String, String> settings) {
    return spec ->
        cluster(spec)
            .kafka(kafka -> kafka.topic("events", topic -> topic.settings(settings)))
            .build();
  }

  @Test
  void keepsPasswordOfOtherUserWhoseSecretsAreLost() {
    target.deploy(Pair.SECURING.after.apply(plain)).close();
    Secret given =
        new SecretBuilder()
            .withNewMetadata()
            .withNamespace(namespace)
            .withName("given")
            .endMetadata()
            .addToStringData("password", "own")
            .build();
    API.client().resource(given).create();
    update(spec -> spec.editUser("first", user -> user.produce("orders").passwordSecret("given")));
    API.client().resource(given).delete();
    API.client().secrets().inNamespace(namespace).withName("shop-user-first").delete();

    update(team("second"));

    assertHasTeam("second");
    assertThat(simulation.kafka.passwords).containsEntry("first", "own");
    assertThatThrownBy(() -> update(spec -> spec.editUser("first", user -> user.produce("audit"))))
        .satisfies(hasCode(FailureCode.CREDENTIALS_UNAVAILABLE));
  }

  @Test
  @Repeat
  void appliesAllOrNothingOfUpdateThatIsKilledAtAnyWrite() {
    failEachWrite(Fault.Kind.KILL);
  }

  @Repeat
  @ParameterizedTest
  @EnumSource(names = {"LOST_REQUEST", "LOST_RESPONSE"})
  void survivesLossOfAnyWrite(Fault.Kind kind) {
    failEachWrite(kind);
  }

  private void failEachWrite(Fault.Kind kind) {
    target.deploy(Pair.SECURING.after.apply(plain)).close();
    Caller hit;
    int write = 0;
    do {
      String name = "hit-" + ++write;
      hit = new Caller(simulation, new Fault(kind, write), second -> {});
      try {
        hit.target.update(Layout.CLUSTER, namespace, team(name));
      } catch (Caller.Killed e) {
        assertThat(kind).isEqualTo(Fault.Kind.KILL);
      } catch (ProvisioningException e) {
        assertThat(e.isRetryable()).as(e.toString()).isTrue();
      }
      simulation.expireLease();

      String other = "other-" + write;
      update(spec -> spec.editTopic(other, topic -> {}));
      update(spec -> spec);
      assertComplete();
      if (stored().kafka().topics().contains(TopicSpec.of(name))) {
        assertHasTeam(name);
      } else {
        assertThat(simulation.kafka.topics).doesNotContainKey(name);
        assertThat(simulation.kafka.passwords).doesNotContainKey(name);
      }
    } while (hit.isHit());
    assertThat(write).isGreaterThan(8);
  }

  @Test
  void keepsChangeOfCallerThatTookLeaseDuringPause() {
    target.deploy(plain).close();
    Caller paused =
        new Caller(simulation)
            .before(
                "configmaps/shop-slipway",
                () -> {
                  simulation.expireLease();
                  update(spec -> spec.editTopic("second", topic -> {}));
                });

    assertThatThrownBy(() ->
            paused.target.update(
                Layout.CLUSTER, namespace, spec -> spec.editTopic("first", topic -> {})))
        .satisfies(hasCode(FailureCode.CONCURRENT_CHANGE));

    assertThat(stored().kafka().topics())
        .extracting(TopicSpec::name)
        .containsExactly("orders", "audit", "second");
    assertComplete();
  }

  @Test
  void storesNothingOfRefusedRequests() {
    target.deploy(plain).close();
    caller.writes.clear();
    for (String name : List.of("new", "orders")) {
      ClusterSpec tiered =
          plain.editTopic(name, topic -> topic.setting("remote.storage.enable", "true"));
      assertThatThrownBy(() -> update(spec -> tiered))
          .satisfies(hasCode(FailureCode.KAFKA_REFUSED))
          .hasMessageContaining(name + ": InvalidConfigurationException");
      assertThatThrownBy(() -> update(spec -> Pair.BUFFER.after.apply(tiered)))
          .satisfies(hasCode(FailureCode.KAFKA_REFUSED));
      assertThatThrownBy(() -> target.deploy(tiered)).satisfies(hasCode(FailureCode.KAFKA_REFUSED));
      assertThat(target.diff(tiered).explain()).contains("refuse Topic " + name);
    }
    assertThatThrownBy(() -> update(spec -> spec.editTopic("orders", topic -> topic.partitions(1))))
        .satisfies(hasCode(FailureCode.KAFKA_REFUSED));
    assertThatThrownBy(() -> update(Pair.TOPICS.after, Risk.Kind.IRREVERSIBLE))
        .satisfies(hasCode(FailureCode.NOT_APPROVED))
        .hasMessageContaining("pass Risk.Kind.DELETES_DATA to");
    assertThatThrownBy(() -> update(Pair.LARGER_VOLUMES.after))
        .satisfies(hasCode(FailureCode.NOT_APPROVED));
    assertThatThrownBy(() -> update(spec -> cluster(spec).named("other").build()))
        .satisfies(hasCode(FailureCode.INVALID_SPECIFICATION));
    assertThatThrownBy(() ->
            target.deleteTopics(Layout.CLUSTER, namespace, List.of("orders", "__consumer_offsets")))
        .satisfies(hasCode(FailureCode.DATA_AT_RISK));
    assertThatThrownBy(() -> target.deleteTopics(Layout.CLUSTER, namespace, List.of("orders*")))
        .satisfies(hasCode(FailureCode.INVALID_SPECIFICATION));

    assertThat(caller.writes).allMatch(write -> write.startsWith("leases/"));
    assertComplete();
  }

  @Test
  void changesOneTopicAndDeletesItOnlyOnRequest() {
    target.deploy(plain).close();
    Changes grown =
        update(
            spec -> spec.editTopic("audit", topic -> topic.partitions(2)), Risk.Kind.IRREVERSIBLE);
    assertThat(grown.summary().values())
        .contains(
            new ChangedValue("Topic audit", "partitions", Optional.of("1"), Optional.of("2")));
    assertThat(Objects.requireNonNull(simulation.kafka.topics.get("audit")).settings)
        .containsEntry("retention.ms", "-1");

    update(
        spec ->
            cluster(spec)
                .kafka(kafka -> kafka.topic("orders", topic -> topic.partitions(3)))
                .build(),
        Risk.Kind.DELETES_DATA);
    assertThat(Objects.requireNonNull(simulation.kafka.topics.get("orders")).settings).isEmpty();
    assertComplete();

    ClusterSpec withAudit = stored();
    assertThat(target.diff(withAudit.withoutTopic("audit")).summary().specification())
        .containsExactly("kafka.topics[audit] is left out; the topic stays in Kafka");
    update(spec -> spec.withoutTopic("audit"));
    assertThat(target.diff(withAudit).summary().specification())
        .containsExactly(
            "kafka.topics[audit] is added; the topic exists already, and keeps its records and other settings");

    simulation.callerOf(target).deleteTopics(target, Set.of("audit", "orders", "missing"));
    assertThat(simulation.kafka.topics).doesNotContainKeys("audit", "orders");
    assertThat(stored().kafka().topics()).isEmpty();
    assertComplete();
  }

  @Test
  void finalizesNoHeldUpgrade() {
    ClusterSpec old = Pair.UPGRADE.before.apply(plain);
    target.deploy(old).close();
    Map<String, Short> features = Map.copyOf(simulation.kafka.features);
    target.holdBeforeFinalizing().update(Layout.CLUSTER, namespace, Pair.UPGRADE.after);

    update(Pair.BUFFER.after, Risk.Kind.IRREVERSIBLE);

    assertThat(simulation.kafka.features).isEqualTo(features);
  }

  @Test
  void addsTeamWhileBrokerIsDown() {
    target.deploy(Pair.SECURING.after.apply(plain)).close();
    Condition.BROKER_DOWN.begin(simulation, Layout.COMBINED);

    update(team("late"));

    assertHasTeam("late");
    assertThatThrownBy(() ->
            update(
                spec ->
                    spec.editTopic(
                        "late", topic -> topic.setting(KafkaModel.MINIMUM, "1").replicas(2)),
                Risk.Kind.DELETES_DATA))
        .satisfies(hasCode(FailureCode.NODES_NOT_READY));
    assertThat(status().phase()).isEqualTo(Phase.DEGRADED);
  }

  @Test
  void continuesKilledUpgradeToItsLastStage() throws Exception {
    continueKilled(Pair.UPGRADE);
  }

  @Repeat
  @ParameterizedTest
  @EnumSource(names = {"MORE_QUORUM_NODES", "SECURING", "MIGRATION", "STATIC_SETTINGS"})
  void continuesOtherKilledChanges(Pair pair) throws Exception {
    continueKilled(pair);
  }

  private void continueKilled(Pair pair) throws Exception {
    ClusterSpec before = pair.before.apply(Layout.ZOOKEEPER.spec(namespace));
    ClusterSpec after = pair.after.apply(before);
    target.deploy(before).close();
    Caller killed = new Caller(simulation);
    killed.before("pods/shop-broker-1", killed::kill).before("pods/shop-zookeeper-1", killed::kill);
    assertThat(
            killed
                .begin(
                    own -> own.update(Layout.CLUSTER, namespace, spec -> after, Risk.Kind.values()))
                .get())
        .containsInstanceOf(Caller.Killed.class);
    simulation.expireLease();
    assertThat(status().phase()).isEqualTo(Phase.FAILED);
    assertThat(status().step().orElseThrow()).startsWith("restart");

    update(spec -> spec, Risk.Kind.values());

    assertThat(stored()).isEqualTo(after);
    assertComplete();
  }

  private static UnaryOperator<ClusterSpec> team(String name) {
    return spec -> spec.editTopic(name, topic -> {}).editUser(name, user -> user.produce(name));
  }

  private Changes update(UnaryOperator<ClusterSpec> change, Risk.Kind... accepted) {
    return simulation.callerOf(target).update(target, change, accepted);
  }

  private ClusterSpec stored() {
    try (KubernetesDeployment kafka = target.attach(Layout.CLUSTER, namespace)) {
      return kafka.spec();
    }
  }

  private void assertHasTeam(String name) {
    assertThat(simulation.kafka.topics).containsKey(name);
    assertThat(simulation.kafka.passwords).containsKey(name);
    assertThat(simulation.kafka.acls)
        .anyMatch(acl -> acl.entry().principal().equals("User:" + name));
  }

  private void assertComplete() {
    assertThat(target.diff(stored()).steps()).isEmpty();
    assertThat(status().phase()).isEqualTo(Phase.READY);
  }

  private ManagedClusterStatus status() {
    return target.status(Layout.CLUSTER, namespace);
  }
}
