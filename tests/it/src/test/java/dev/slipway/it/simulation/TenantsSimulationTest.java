package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.ManagedClusterStatus.Phase;
import dev.slipway.kubernetes.change.Progress;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.TestGroup;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclPermissionType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that an update changes nothing outside the difference that its function has made. */
@Tag("api-server")
class TenantsSimulationTest {

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final String namespace = simulation.namespace;
  private final Tenants tenants = new Tenants(simulation);
  private final KubernetesTarget target = new Caller(simulation).target;

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  static LongStream seeds() {
    return LongStream.range(0, TestGroup.REPEAT.isSelected() ? 6 : 1);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Repeat
  void keepsEverythingOutsideScope(long seed) {
    tenants.deploy();
    Random random = new Random(seed);
    Map<String, UnaryOperator<ClusterSpec>> last = new TreeMap<>();
    int rollout = random.nextInt(10);
    for (int step = 0; step < 16; step++) {
      changeByHand(Tenants.NAMES.get(random.nextInt(3)), random);
      if (step == rollout && seed % 2 == 0) {
        tenants.failRollout(Pair.BUFFER.after);
      } else if (step == rollout) {
        tenants.killAt("pods/shop-broker-1", Pair.BUFFER.after);
      } else if (step == rollout + 3) {
        Condition.end(simulation);
      }
      String name = Tenants.NAMES.get(random.nextInt(3));
      last.put(name, change(name, random));
      Fault fault =
          random.nextInt(3) == 0 ? new Fault(Fault.Kind.KILL, 2 + random.nextInt(6)) : Fault.NONE;
      Throwable thrown = updateWithinScope(name, last.get(name), fault);
      if (thrown != null && !(thrown instanceof Caller.Killed)) {
        // Replicas and minimums need all brokers.
        assertThat(thrown).satisfies(hasCode(FailureCode.NODES_NOT_READY));
        assertThat(simulation.kafka.brokers()).hasSize(2);
      }
    }
    last.forEach(
        (name, change) -> assertThat(updateWithinScope(name, change, Fault.NONE)).isNull());

    // The repeated rollout restarts the brokers, and also leaves the teams as they are.
    Map<String, String> before = tenants.outside("nobody");
    tenants.update(target, Pair.BUFFER.after, Risk.Kind.values());
    assertThat(tenants.outside("nobody").entrySet()).containsAll(before.entrySet());
    assertThat(target.status(Layout.CLUSTER, namespace).phase()).isEqualTo(Phase.READY);
    ClusterSpec stored = tenants.stored();
    last.forEach((name, change) -> assertThat(change.apply(stored)).isEqualTo(stored));
    for (TopicSpec topic : stored.kafka().topics()) {
      assertThat(topic(topic.name()).partitions)
          .allMatch(one -> one.replicas.size() == topic.replicas().orElse(3));
    }
  }

  private void changeByHand(String name, Random random) {
    switch (random.nextInt(6)) {
      case 0 -> tenants.keepRecordsByHand(name);
      case 1 -> tenants.addPartitionsByHand(name);
      case 2 -> tenants.lockOutByHand(name);
      case 3 -> tenants.stagePasswordByHand(name);
      case 4 -> tenants.secret(name).delete();
      default -> {}
    }
  }

  private static UnaryOperator<ClusterSpec> change(String name, Random random) {
    int number = 2 + random.nextInt(2);
    String retention = Integer.toString(1_000_000 + random.nextInt(1_000));
    UnaryOperator<ClusterSpec> change =
        switch (random.nextInt(4)) {
          case 0 ->
              spec ->
                  spec.editTopic(
                      name,
                      topic ->
                          topic
                              .replicas(number)
                              .setting(KafkaModel.MINIMUM, Integer.toString(number - 1)));
          case 1 ->
              spec -> spec.editTopic(name, topic -> topic.setting("retention.bytes", retention));
          case 2 ->
              spec -> spec.editUser(name, user -> user.group(retention).requestPercentage(number));
          default -> spec -> spec.withoutUser(name);
        };
    // As in the example platform, each call of a team names its topic.
    return spec -> change.apply(spec).editTopic(name, topic -> {});
  }

  private @Nullable Throwable updateWithinScope(
      String name, UnaryOperator<ClusterSpec> change, Fault fault) {
    simulation.settle();
    List<Map<String, String>> before = List.of(tenants.outside(name), tenants.nodes());
    Throwable thrown =
        catchThrowable(() ->
            tenants.update(
                new Caller(simulation, fault, second -> {}).target, change, Risk.Kind.values()));
    simulation.expireLease();
    simulation.settle();
    assertThat(List.of(tenants.outside(name), tenants.nodes()))
        .as("after an update of " + name)
        .isEqualTo(before);
    return thrown;
  }

  private TopicModel topic(String name) {
    return Objects.requireNonNull(simulation.kafka.topics.get(name));
  }

  @Test
  void changesReplicasAndMinimumInSafeOrder() {
    tenants.deploy();
    tenants.keepRecordsByHand("green");
    KubernetesTarget throttled = target.throttleReplication(DataSize.mebibytes(1));
    for (int replicas : List.of(1, 3)) {
      Map<String, String> others = tenants.outside("red");
      Map<String, String> nodes = tenants.nodes();

      tenants.update(
          throttled,
          spec ->
              spec.editTopic(
                  "red",
                  topic ->
                      topic
                          .replicas(replicas)
                          .setting(KafkaModel.MINIMUM, replicas == 1 ? "1" : "2")),
          Risk.Kind.DELETES_DATA);

      assertThat(topic("red").partitions)
          .allMatch(partition -> partition.inSync.size() == replicas);
      assertThat(topic("red").settings).containsOnlyKeys("retention.ms", KafkaModel.MINIMUM);
      assertThat(List.of(tenants.outside("red"), tenants.nodes())).containsExactly(others, nodes);
    }
  }

  @Test
  @Repeat
  void leavesInterruptedUpdateToItsCaller() {
    tenants.deploy();
    tenants.killAt("kafka/createTopics", Tenants.team("late"));

    for (String other : List.of("red", "new")) {
      assertThat(tenants.update(target, Tenants.team(other)).warnings())
          .extracting(Problem::place)
          .containsExactly("kafka.topics[late]", "security.users[late]");
    }
    tenants.update(target, Pair.BUFFER.after);
    assertThat(simulation.kafka.topics).doesNotContainKey("late");

    // The caller has changed its request meanwhile.
    tenants.update(target, spec -> spec.editUser("late", user -> user.group("late")));
    assertThat(simulation.kafka.topics).containsKey("late");
    assertThat(target.diff(tenants.stored()).steps()).isEmpty();
    assertThat(target.status(Layout.CLUSTER, namespace).phase()).isEqualTo(Phase.READY);
  }

  @Test
  @Repeat
  void repeatsRemovalWithoutWorkOfOtherCallers() {
    tenants.deploy();
    tenants.killAt("kafka/createTopics", Tenants.team("late"));
    tenants.killAt("kafka/deleteAcls", spec -> spec.withoutUser("red"));
    tenants.failRollout(Pair.BUFFER.after);

    for (int run = 0; run < 2; run++) {
      assertThat(tenants.update(target, "red", spec -> spec.withoutUser("red")).warnings())
          .extracting(Problem::place)
          .containsExactlyInAnyOrder("kafka.topics[late]", "security.users[late]", "kafka");
    }

    assertThat(simulation.kafka.passwords).doesNotContainKey("red");
    assertThat(simulation.kafka.topics).doesNotContainKey("late");
    Condition.end(simulation);
  }

  @Test
  void repeatsRemovalWithoutKey() {
    tenants.deploy();
    tenants.killAt("kafka/deleteAcls", spec -> spec.withoutUser("red"));
    tenants.update(target, spec -> spec.withoutUser("red"));
    assertThat(simulation.kafka.passwords).doesNotContainKey("red");

    // The caller has extended its request meanwhile.
    tenants.killAt("kafka/deleteAcls", spec -> spec.withoutUser("blue"));
    tenants.update(target, spec -> spec.withoutUser("blue").editTopic("new", topic -> {}));
    assertThat(simulation.kafka.passwords).doesNotContainKey("blue");
    assertThat(target.status(Layout.CLUSTER, namespace).phase()).isEqualTo(Phase.READY);
  }

  @Test
  @Repeat
  void leavesFailedRolloutOfOtherCallerToOwnerOfAllTopics() {
    tenants.deploy();
    UnaryOperator<ClusterSpec> all =
        spec -> {
          ClusterSpec next = spec;
          for (TopicSpec topic : spec.kafka().topics()) {
            next = next.editTopic(topic.name(), same -> {});
          }
          return next;
        };
    ClusterSpec whole = Pair.BUFFER.after.apply(tenants.stored());
    tenants.failRollout(spec -> whole);

    for (UnaryOperator<ClusterSpec> unchanged : List.of(all, Tenants.team("red"))) {
      assertThat(tenants.update(target.readyWithin(Duration.ofSeconds(10)), unchanged).warnings())
          .extracting(Problem::place)
          .containsExactly("kafka");
    }

    Condition.end(simulation);
    tenants.update(target, spec -> whole);
    assertThat(target.status(Layout.CLUSTER, namespace).phase()).isEqualTo(Phase.READY);
  }

  @Test
  @Repeat
  void continuesOnlyRolloutWithSameKey() {
    tenants.deploy();
    String key = "any text, with: spaces/\n".repeat(20_000);
    Caller killed = new Caller(simulation);
    killed.before("pods/shop-broker-1", killed::kill);
    assertThatThrownBy(() -> tenants.update(killed.target, key, Pair.BUFFER.after))
        .isInstanceOf(Caller.Killed.class);
    simulation.expireLease();

    assertThat(tenants.update(target, "other", spec -> spec.withoutUser("absent")).warnings())
        .extracting(Problem::place)
        .containsExactly("kafka");

    tenants.update(target, key, Pair.BUFFER.after);
    assertThat(target.status(Layout.CLUSTER, namespace).phase()).isEqualTo(Phase.READY);
  }

  @Test
  void keepsLockOutOfChangedUser() {
    tenants.deploy();
    tenants.lockOutByHand("red");
    UnaryOperator<ClusterSpec> more = spec -> spec.editUser("red", user -> user.group("more"));

    assertThat(tenants.update(target, more).toString())
        .contains("User:red ACL: deny ALL on TOPIC *");
    tenants.update(
        target,
        spec -> spec.editUser("red", user -> user.group("further")),
        Risk.Kind.WEAKENS_SECURITY);
    tenants.lockOutByHand("red");
    tenants.update(target, spec -> spec.withoutUser("red"));

    assertThat(simulation.kafka.acls)
        .filteredOn(acl -> acl.entry().principal().equals("User:red"))
        .extracting(acl -> acl.entry().permissionType())
        .containsExactly(AclPermissionType.DENY);
  }

  @Test
  void changesNodesWithoutReplicasOrLostSecretsOfTeams() {
    tenants.deploy();
    topic("red").settings.put(KafkaModel.MINIMUM, "1");
    simulation
        .admin()
        .alterPartitionReassignments(
            Map.of(
                new TopicPartition("red", 0),
                Optional.of(new NewPartitionReassignment(List.of(0, 1)))));
    simulation.settle();
    tenants.secret("blue").delete();

    tenants.update(
        target,
        spec ->
            cluster(spec).kafka(kafka -> kafka.setting("log.cleaner.backoff.ms", "20000")).build());

    assertThat(topic("red").partitions.get(0).replicas).containsExactly(0, 1);
    assertThat(target.maintain(Layout.CLUSTER, namespace).warnings())
        .extracting(Problem::place)
        .containsExactly("security.users[blue]");
  }

  @Test
  void changesMoreTopicsThanAnAnnotationHolds() {
    tenants.deploy();
    tenants.keepRecordsByHand("red");
    UnaryOperator<ClusterSpec> many =
        spec ->
            cluster(spec)
                .kafka(kafka ->
                    IntStream.range(0, 400).forEach(i -> kafka.topic("a-rather-long-name-" + i)))
                .build();
    tenants.killAt("kafka/createTopics", many);

    tenants.update(target, many);

    assertThat(simulation.kafka.topics).containsKey("a-rather-long-name-399");
    assertThat(topic("red").settings).containsEntry("retention.ms", "-1");
    assertThat(target.status(Layout.CLUSTER, namespace).phase()).isEqualTo(Phase.READY);
  }

  @Test
  @Repeat
  void keepsRemainingStagesOfOtherCaller() {
    ClusterSpec before = Pair.UPGRADE.before.apply(Layout.ZOOKEEPER.spec(namespace));
    target.deploy(before).close();
    tenants.killAt("pods/shop-broker-1", Pair.UPGRADE.after);
    simulation.settle();
    Map<String, String> nodes = tenants.nodes();

    tenants.update(target, spec -> spec.editTopic("meanwhile", topic -> {}));
    assertThat(simulation.kafka.topics).containsKey("meanwhile");
    assertThat(tenants.nodes()).isEqualTo(nodes);

    tenants.update(target, Pair.UPGRADE.after, Risk.Kind.values());
    assertThat(tenants.stored())
        .isEqualTo(Pair.UPGRADE.after.apply(before).editTopic("meanwhile", topic -> {}));
  }

  @Test
  @Repeat
  void keepsSettingWhoseDefaultIsChanging() {
    tenants.deploy();
    tenants.killAt(
        "statefulsets/shop-broker",
        spec ->
            cluster(Pair.BUFFER.after.apply(spec))
                .kafka(kafka -> kafka.setting("log.retention.ms", "172800000"))
                .build());
    UnaryOperator<ClusterSpec> inherit =
        spec -> cluster(spec).kafka(kafka -> kafka.topic("red")).build();

    assertThatThrownBy(() -> tenants.update(target, inherit, Risk.Kind.values()))
        .satisfies(hasCode(FailureCode.CONCURRENT_CHANGE))
        .hasMessageContaining("retention.ms of topic red");

    tenants.update(target, spec -> spec);
    tenants.update(target, inherit);
    assertThat(topic("red").settings).isEmpty();
  }

  @Test
  @Repeat
  void failsOnlyCallsThatHaveToChangeTroubledTenant() {
    tenants.deploy();
    Secret given =
        new SecretBuilder()
            .withNewMetadata()
            .withNamespace(namespace)
            .withName("given")
            .endMetadata()
            .addToStringData("password", "own")
            .build();
    API.client().resource(given).create();
    tenants.update(target, spec -> spec.editUser("green", user -> user.passwordSecret("given")));
    API.client().resource(given).delete();
    tenants.addPartitionsByHand("red");
    List<String> warnings = new ArrayList<>();
    KubernetesTarget reporting =
        target.progress(event -> {
          if (event.severity() == Progress.Severity.WARNING) {
            warnings.add(event.message());
          }
        });

    ClusterSpec next = Tenants.team("new").apply(tenants.stored());
    assertThat(target.diff(next).warnings())
        .extracting(Problem::place)
        .contains("kafka.topics[red]", "security.users[green]");
    // The second deployment has nothing to change.
    for (int run = 0; run < 2; run++) {
      warnings.clear();
      reporting.deploy(next).close();
      assertThat(warnings)
          .hasSize(2)
          .anyMatch(text -> text.contains("has 9 partitions instead of 1"))
          .anyMatch(text -> text.contains("The user keeps its password"));
    }
    assertThat(target.diff(next).steps()).isEmpty();
    assertThat(simulation.kafka.passwords).containsEntry("green", "own").containsKey("new");

    tenants.secret("blue").delete();
    assertThat(target.maintain(Layout.CLUSTER, namespace).warnings())
        .extracting(Problem::place)
        .containsExactlyInAnyOrder("security.users[blue]", "security.users[green]");
    try (KubernetesDeployment kafka = target.attach(Layout.CLUSTER, namespace)) {
      assertThat(kafka.renewCertificates()).isNotEmpty();
    }

    assertThatThrownBy(() -> target.deploy(next.editTopic("red", topic -> topic.partitions(2))))
        .satisfies(hasCode(FailureCode.KAFKA_REFUSED));
    assertThatThrownBy(() -> target.deploy(next.editUser("green", user -> user.group("any"))))
        .satisfies(hasCode(FailureCode.CREDENTIALS_UNAVAILABLE));
  }
}
