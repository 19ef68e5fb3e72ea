package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that a diff lists what interrupted calls have left, and what a deployment refuses. */
@Tag("api-server")
class ListedWorkSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final KubernetesTarget target = new Caller(simulation).target;
  private final ClusterSpec dedicated = Layout.DEDICATED.spec(simulation.namespace);
  private final ClusterSpec combined = Layout.COMBINED.spec(simulation.namespace);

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
  void listsVotersThatHaveYetToJoin() {
    target.deploy(dedicated).close();
    ClusterSpec five = Pair.MORE_QUORUM_NODES.after.apply(dedicated);

    killAt("kafka/addRaftVoter", killed -> killed.deploy(five));

    assertThat(deployReviewed(five).changes())
        .filteredOn(change -> change.action() == Action.CREATE)
        .extracting(Change::why)
        .containsExactly("it joins the KRaft quorum", "it joins the KRaft quorum");
    assertThat(simulation.kafka.voters).hasSize(5);
  }

  @Test
  @Repeat
  void listsRemovedBrokerThatIsStillRegistered() {
    target.deploy(Pair.FEWER_BROKERS.before.apply(dedicated)).close();

    killAt("kafka/unregisterBroker", killed -> killed.deploy(dedicated));

    assertThat(deployReviewed(dedicated).toString())
        .contains("- Pod shop-broker-3: it is removed, but Kafka may still have its registration");
    assertThat(simulation.kafka.known).doesNotContain(3);
  }

  @Test
  @Repeat
  void listsThrottleOfRemovalThatIsTakenBack() {
    ClusterSpec four = Pair.FEWER_BROKERS.before.apply(dedicated);
    target.deploy(four).close();

    killAt(
        "kafka/alterPartitionReassignments",
        killed -> killed.throttleReplication(DataSize.of("1Mi")).deploy(dedicated));

    assertThat(simulation.kafka.dynamic("0")).containsKey("leader.replication.throttled.rate");
    assertThat(deployReviewed(four).toString()).contains("- Replication throttle: ");
    assertThat(simulation.kafka.dynamic("0")).isEmpty();
  }

  @Test
  @Repeat
  void listsTemporaryReplicas() {
    // The model keeps the logs of brokers without volumes.
    simulation.judgeOnlyBy(() -> {});
    ClusterSpec before =
        cluster(dedicated)
            .kafka(kafka -> kafka.storage(new StorageSpec.Ephemeral()))
            .build()
            .editTopic("single", topic -> topic.partitions(1).replicas(1));
    ClusterSpec after = Pair.STATIC_SETTINGS.after.apply(before);
    target.deploy(before).close();
    assertThat(target.diff(after).toString())
        .contains("~ Topic single: single replicas are copied");

    killAt("pods/shop-broker-1", killed -> killed.deploy(after));
    Changes back = target.diff(before);

    assertThat(replicas("single")).containsExactly(2);
    assertThat(back.summary().has(Risk.Kind.DELETES_DATA)).isFalse();
    deployReviewed(after);
    assertThat(replicas("single")).containsExactly(1);
  }

  @Test
  @Repeat
  void listsDeploymentThatHasLeftOnlyItsMarker() {
    target.deploy(combined).close();
    ClusterSpec next = combined.editTopic("late", topic -> topic.partitions(1));
    Caller killed = new Caller(simulation);
    killed.before(
        "kafka/createTopics", () -> killed.before("configmaps/shop-slipway", killed::kill));
    assertThatThrownBy(() -> killed.target.deploy(next)).hasStackTraceContaining("is killed");
    simulation.expireLease();

    assertThat(deployReviewed(next).changes())
        .extracting(Change::why)
        .containsExactly("an earlier change was interrupted");
  }

  @Test
  @Repeat
  void onlyDeletesAbandonedLeaseAfterEmptyDiff() {
    ClusterSpec secured = Pair.SECURING.after.apply(combined);
    target.deploy(secured).close();
    killAt(
        "configmaps/shop-slipway",
        killed -> killed.deploy(Pair.STATIC_SETTINGS.after.apply(secured)));
    Caller caller = new Caller(simulation);

    assertThat(target.diff(secured)).matches(NoWork::isEmpty);
    caller.target.deploy(secured).close();

    assertThat(caller.parts).isNotEmpty().allMatch(Write::isOfLease);
    assertThat(simulation.lease().get()).isNull();
  }

  @Test
  void listsGrowthThatNeedsMove() {
    target.deploy(withVolumes("1Gi", "standard")).close();
    ClusterSpec larger = withVolumes("2Gi", "standard");
    Caller caller = new Caller(simulation);

    assertThat(target.diff(larger).steps())
        .extracting(Step::kind)
        .contains(Step.Kind.MOVE_VOLUMES)
        .doesNotContain(Step.Kind.VOLUMES);
    assertThatThrownBy(() -> caller.target.deploy(larger))
        .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE));
    assertThat(caller.writes).isEmpty();
  }

  @Test
  void listsRemovalOfBrokerThatDeploymentRefuses() {
    target.deploy(Pair.FEWER_BROKERS.before.apply(dedicated)).close();
    simulation.admin().createTopics(List.of(new NewTopic("everywhere", 1, (short) 4)));
    Caller caller = new Caller(simulation);

    assertThat(target.diff(dedicated).changes())
        .filteredOn(change -> change.action() == Action.REFUSE)
        .singleElement()
        .satisfies(refusal -> assertThat(refusal.why()).contains("everywhere"));
    assertThatThrownBy(() -> caller.target.deploy(dedicated)).hasMessageContaining("everywhere");
    assertThat(caller.writes).isEmpty();
  }

  @Test
  void failsRetryablyWhileClassIsMissing() {
    assertThatThrownBy(() -> target.deploy(withVolumes("1Gi", "installed-later")))
        .hasMessageContaining("the StorageClass 'installed-later' does not exist")
        .isInstanceOfSatisfying(
            ProvisioningException.class, failure -> assertThat(failure.isRetryable()).isTrue());
  }

  @Test
  @Repeat
  void changesTopicWhileItsPartitionMoves() {
    target.deploy(dedicated.editTopic("moved", topic -> topic.partitions(1).replicas(1))).close();
    int to = (topic("moved").partitions.get(0).leader + 1) % 3;
    simulation.change("a slow move", () -> simulation.kafka.lagging.add("shop-broker-" + to));
    simulation
        .admin()
        .alterPartitionReassignments(
            Map.of(
                new TopicPartition("moved", 0),
                Optional.of(new NewPartitionReassignment(List.of(to)))));

    new Tenants(simulation)
        .update(
            target,
            spec ->
                spec.editTopic("moved", topic -> topic.partitions(2).setting("retention.ms", "-1")),
            Risk.Kind.IRREVERSIBLE);

    assertThat(topic("moved").settings).containsEntry("retention.ms", "-1");
    assertThat(replicas("moved")).containsExactly(2, 1);
  }

  private ClusterSpec withVolumes(String size, String storageClass) {
    return cluster(combined).kafka(kafka -> kafka.storage(persistent(size, storageClass))).build();
  }

  private TopicModel topic(String name) {
    return Objects.requireNonNull(simulation.kafka.topics.get(name));
  }

  private List<Integer> replicas(String name) {
    return simulation.read(
        () -> topic(name).partitions.stream().map(partition -> partition.replicas.size()).toList());
  }

  private void killAt(String write, Consumer<KubernetesTarget> call) {
    Caller killed = new Caller(simulation);
    killed.before(write, killed::kill);
    assertThatThrownBy(() -> call.accept(killed.target)).hasStackTraceContaining("is killed");
    simulation.expireLease();
    simulation.settle();
  }

  /** Deploys a specification with its approval, and checks that this leaves no work. */
  private Changes deployReviewed(ClusterSpec spec) {
    Changes changes = target.diff(spec);
    Announcements announced = Announcements.of(changes, simulation, List.of());
    Caller caller = new Caller(simulation);
    caller.target.deployApproved(spec, changes.summary().approval()).close();
    announced.check(simulation, caller.parts);
    assertThat(target.diff(spec)).matches(NoWork::isEmpty);
    return changes;
  }
}
