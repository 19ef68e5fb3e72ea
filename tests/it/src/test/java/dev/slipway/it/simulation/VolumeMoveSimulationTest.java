package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the consent, the refusals and the failures of moves to other volumes. */
@Tag("api-server")
class VolumeMoveSimulationTest {

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  /** The claim of the first broker that moves. Broker 0 is the controller of the model. */
  private static final String FIRST_CLAIM = "persistentvolumeclaims/data-shop-broker-1";

  private final Simulation simulation = Simulation.start(API.client());
  private final KubernetesModel kubernetes = simulation.kubernetes;
  private final KubernetesTarget target = new Caller(simulation).target;
  private final ClusterSpec before =
      Pair.OTHER_VOLUMES.before.apply(Layout.DEDICATED.spec(simulation.namespace));
  private final ClusterSpec after = ofBrokers(before);

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  private static ClusterSpec ofBrokers(ClusterSpec spec) {
    return cluster(spec).kafka(kafka -> kafka.storage(KubernetesModel.OTHER_STORAGE)).build();
  }

  private List<String> classesOfBrokers() {
    return simulation.read(() ->
        kubernetes.claims.values().stream()
            .filter(claim -> claim.getMetadata().getName().contains("broker"))
            .map(claim -> claim.getSpec().getStorageClassName())
            .toList());
  }

  private void createSingleReplica(int broker) {
    simulation
        .admin()
        .createTopics(
            List.of(
                new NewTopic("single", Map.of(0, List.of(broker)))
                    .configs(Map.of(KafkaModel.MINIMUM, "1"))));
    simulation.change(
        "a record", () -> single().append(Instant.now().toEpochMilli(), "key", "value"));
  }

  private TopicModel.Partition single() {
    return Objects.requireNonNull(simulation.kafka.topics.get("single")).partitions.get(0);
  }

  @Test
  void movesOnlyWithConsentAndKeepsSingleReplica() {
    target.deploy(before).close();
    createSingleReplica(1);
    Caller refused = new Caller(simulation);
    assertThatThrownBy(() -> refused.target.deploy(after))
        .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE))
        .hasMessageContainingAll("deployApproved", "deleteEmptiedVolumes()");
    assertThatThrownBy(() ->
            refused.target.update(
                Layout.CLUSTER,
                simulation.namespace,
                VolumeMoveSimulationTest::ofBrokers,
                Risk.Kind.DELETES_DATA))
        .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE));
    assertThat(refused.parts).allMatch(Write::isOfLease);
    simulation.change("records", () -> simulation.kafka.sizes.put("audit", 10L << 20));
    Changes changes = target.diff(after);
    assertThat(changes.steps())
        .extracting(Step::title)
        .contains("replace the volumes of brokers, copying about 30 MiB");
    assertThat(changes.toString()).contains("copying about 30 MiB");

    Announcements announced = Announcements.of(changes, simulation, List.of());
    Caller caller = new Caller(simulation);
    caller.before(
        FIRST_CLAIM,
        () ->
            simulation.require(
                simulation.kafka.dynamic("1").containsKey("follower.replication.throttled.rate"),
                "no throttle"));

    caller
        .target
        .deleteEmptiedVolumes()
        .throttleReplication(DataSize.of("1Mi"))
        .deploy(after)
        .close();

    announced.check(simulation, caller.parts);
    assertThat(changes.summary().has(Risk.Kind.DELETES_DATA)).isTrue();
    assertThat(classesOfBrokers()).containsExactly("fixed", "fixed", "fixed");
    assertThat(
            Objects.requireNonNull(kubernetes.claims.get("data-shop-broker-1"))
                .getMetadata()
                .getAnnotations())
        .containsEntry("volume.kubernetes.io/selected-node", "node2");
    assertThat(single().replicas).containsExactly(1);
    assertThat(single().records()).hasSize(1);
    assertThat(simulation.kafka.dynamic("1")).isEmpty();
    assertThat(target.diff(after).changes()).isEmpty();
  }

  @Test
  void listsTooMuchDataAndTooFewReplicasAsRefusal() {
    target.deploy(before).close();
    simulation
        .admin()
        .createTopics(
            List.of(new NewTopic("strict", 1, (short) 3).configs(Map.of(KafkaModel.MINIMUM, "3"))));
    simulation.change("records", () -> simulation.kafka.sizes.put("orders", 150L << 20));
    Caller caller = new Caller(simulation);

    assertThat(target.diff(after).changes())
        .filteredOn(change -> change.action() == Action.REFUSE)
        .singleElement()
        .asString()
        .contains("shop-broker-2 needs 450 MiB", "min.insync.replicas: strict");
    assertThatThrownBy(() -> caller.target.deleteEmptiedVolumes().deploy(after))
        .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE));
    assertThat(caller.writes).isEmpty();
  }

  @Test
  @Repeat
  void keepsVolumesAfterFailedTrialAndIsTakenBackWithoutConsent() {
    target.deploy(before).close();
    simulation.change("the class fails", () -> kubernetes.trials.failure = "read-only file system");

    assertThatThrownBy(() -> target.deleteEmptiedVolumes().deploy(after))
        .hasMessageContainingAll("shop-broker-1 keeps its volume", "read-only file system");
    simulation.change("the class works", () -> kubernetes.trials.failure = "");
    simulation.change("the metadata has grown", () -> kubernetes.usedBytes = 500_000L << 10);
    assertThatThrownBy(
            () -> target.deleteEmptiedVolumes().deploy(Pair.OTHER_VOLUMES.after.apply(before)))
        .hasMessageContaining("shop-controller-0 needs 489 MiB");
    target.deploy(before).close();

    simulation.settle();
    assertThat(kubernetes.restarted).isEmpty();
    assertThat(
            API.client()
                .persistentVolumeClaims()
                .inNamespace(simulation.namespace)
                .list()
                .getItems())
        .hasSize(6);
    assertThat(target.diff(before).changes()).isEmpty();
  }

  @Test
  void keepsVolumeIfSecondReplicaFailsDuringShutdown() {
    target.deploy(before).close();
    createSingleReplica(1);
    simulation.judgeOnlyBy(() -> {});
    Caller caller = new Caller(simulation);
    caller.before(
        "pods/shop-broker-1",
        () ->
            simulation.change(
                "the other replica fails, and misses a record",
                () -> {
                  kubernetes.failNode(
                      "shop-broker-"
                          + single().replicas.stream()
                              .filter(id -> id != 1)
                              .findFirst()
                              .orElseThrow());
                  single().append(Instant.now().toEpochMilli(), "key", "later");
                }));

    assertThatThrownBy(() -> caller.target.deleteEmptiedVolumes().deploy(after))
        .hasMessageContainingAll("shop-broker-1 keeps its volume", "is not ready");

    assertThat(caller.writes).doesNotContain(FIRST_CLAIM);
    Condition.end(simulation);
    simulation.settle();
    // The consent holds for the move that has begun.
    target.deploy(after).close();
    assertThat(classesOfBrokers()).containsOnly("fixed");
    assertThat(single().records()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsVolumeIfReplicasChangeDuringShutdown(boolean isNewTopic) {
    target.deploy(before).close();
    simulation.judgeOnlyBy(() -> {});
    Caller caller = new Caller(simulation);
    caller.before(
        "pods/shop-broker-1",
        () -> {
          if (isNewTopic) {
            createSingleReplica(1);
          } else {
            Condition.READY_BROKER_LAGS.begin(simulation, Layout.DEDICATED);
          }
        });

    assertThatThrownBy(() -> caller.target.deleteEmptiedVolumes().deploy(after))
        .hasMessageContainingAll(
            "shop-broker-1 keeps its volume",
            isNewTopic ? "would have 0 of 1" : "on broker 2 is not in sync");
    assertThat(caller.writes).doesNotContain(FIRST_CLAIM);
  }

  @Test
  void keepsVolumeIfOthersLackSpaceForSingleReplica() {
    target.deploy(before).close();
    createSingleReplica(1);
    simulation
        .admin()
        .createTopics(
            List.of(
                new NewTopic("others", Map.of(0, List.of(0, 2)))
                    .configs(Map.of(KafkaModel.MINIMUM, "1"))));
    simulation.change(
        "records",
        () -> simulation.kafka.sizes.putAll(Map.of("single", 700L << 20, "others", 325L << 20)));
    ClusterSpec larger =
        cluster(before)
            .kafka(kafka -> kafka.storage(persistent("9Gi", KubernetesModel.FIXED_CLASS)))
            .build();

    assertThatThrownBy(() -> target.deleteEmptiedVolumes().deploy(larger))
        .hasMessageContaining("with second replicas of single, broker");
    assertThat(single().replicas).containsExactly(1);
  }

  @Test
  void reportsFailedTrialAlthoughItCantBeDeleted() {
    target.deploy(before).close();
    simulation.change("the class fails", () -> kubernetes.trials.failure = "read-only file system");
    Caller caller = new Caller(simulation).failing("DELETE", "pods", 405);

    assertThatThrownBy(() -> caller.target.deleteEmptiedVolumes().deploy(after))
        .satisfies(failure -> assertThat(failure.getSuppressed()).isNotEmpty());
    assertThat(classesOfBrokers()).containsOnly("expandable");
  }

  @Test
  @Repeat
  void isTakenBackIfNewClaimGetsNoVolume() {
    target.deploy(before).close();
    Caller caller = new Caller(simulation);
    caller.before(FIRST_CLAIM, () -> kubernetes.failingClasses.add(KubernetesModel.FIXED_CLASS));
    var call = caller.begin(through -> through.deleteEmptiedVolumes().deploy(after).close());
    Deadline.adaptive(Until.LIMIT)
        .until(
            Duration.ofMillis(10),
            () ->
                call.isDone()
                    || (classesOfBrokers().contains("fixed")
                        && simulation.isIdleFor(Duration.ofMillis(400))));
    assertThat(call).isNotDone();
    simulation.change("the caller is killed", caller::kill);
    call.cancel(true);
    simulation.expireLease();

    target.deploy(before).close();

    assertThat(classesOfBrokers()).containsExactly("expandable", "expandable", "expandable");
    assertThat(simulation.kafka.partitions())
        .allMatch(partition -> partition.inSync.size() == partition.replicas.size());
  }

  @Test
  void repairsFullVolumeThatCantExpand() {
    target.deploy(after).close();
    simulation.change(
        "a disk is full",
        () -> {
          kubernetes.full.add("shop-broker-0");
          kubernetes.crash("shop-broker-0");
        });

    target
        .deleteEmptiedVolumes()
        .deploy(
            cluster(after)
                .kafka(kafka -> kafka.storage(persistent("2Gi", KubernetesModel.FIXED_CLASS)))
                .build())
        .close();

    assertThat(kubernetes.restarted)
        .containsExactly("shop-broker-0", "shop-broker-1", "shop-broker-2");
    assertThat(simulation.kafka.partitions())
        .allMatch(partition -> partition.inSync.size() == partition.replicas.size());
  }

  @Test
  void movesOnlyBrokerAndControllerAsRefusalAdvises() {
    ClusterSpec alone =
        cluster(Layout.CLUSTER).kraft(1).kafka(1).inNamespace(simulation.namespace).build();
    ClusterSpec moved = Pair.OTHER_VOLUMES.after.apply(alone);
    target.deploy(Pair.OTHER_VOLUMES.before.apply(alone)).close();
    createSingleReplica(0);
    simulation.judgeOnlyBy(() -> {});

    assertThatThrownBy(() -> target.diff(moved))
        .hasMessageContainingAll(
            "deploy 2 brokers with the new storage", "deploy 3 controllers with the new storage");
    target.deleteEmptiedVolumes().deploy(sized(moved, 3, 2)).close();
    target.deleteEmptiedVolumes().deploy(moved).close();

    assertThat(kubernetes.claims.values())
        .allMatch(claim -> claim.getSpec().getStorageClassName().equals("fixed"));
    assertThat(single().records()).hasSize(1);
  }

  private static ClusterSpec sized(ClusterSpec spec, int controllers, int brokers) {
    return spec.toBuilder()
        .kraft(kraft -> kraft.controllers(controllers))
        .kafka(kafka -> kafka.brokers(brokers))
        .build();
  }
}
