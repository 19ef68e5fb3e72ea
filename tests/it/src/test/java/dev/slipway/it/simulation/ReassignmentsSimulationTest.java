package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the bytes that reassignments copy, and a removal of brokers that is taken back. */
@Tag("api-server")
class ReassignmentsSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private static final String RATE = "leader.replication.throttled.rate";
  private static final List<String> REMAINING =
      List.of("shop-broker-0", "shop-broker-1", "shop-broker-2");

  private final Simulation simulation = Simulation.start(API.client());
  private final KubernetesTarget target = new Caller(simulation).target;
  private final ClusterSpec three = Layout.DEDICATED.spec(simulation.namespace);
  private final ClusterSpec four = Pair.FEWER_BROKERS.before.apply(three);

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  /** Creates a topic whose partitions have the same brokers and the same size. */
  private void create(String name, int partitions, long mebibytes, Integer... brokers) {
    Map<Integer, List<Integer>> assignment = new HashMap<>();
    IntStream.range(0, partitions).forEach(number -> assignment.put(number, List.of(brokers)));
    simulation
        .admin()
        .createTopics(
            List.of(new NewTopic(name, assignment).configs(Map.of(KafkaModel.MINIMUM, "1"))));
    resize(name, mebibytes);
  }

  private void resize(String topic, long mebibytes) {
    simulation.change("records", () -> simulation.kafka.sizes.put(topic, mebibytes << 20));
  }

  private List<Integer> replicas(String topic) {
    return simulation.read(() ->
        List.copyOf(
            Objects.requireNonNull(simulation.kafka.topics.get(topic)).partitions.get(0).replicas));
  }

  private void assertRefused(ClusterSpec spec, String text) {
    Caller caller = new Caller(simulation);
    assertThat(target.diff(spec).changes())
        .filteredOn(change -> change.action() == Action.REFUSE)
        .singleElement()
        .asString()
        .contains(text);
    assertThatThrownBy(() -> caller.target.deploy(spec)).hasMessageContaining(text);
    assertThat(caller.writes).isEmpty();
  }

  @Test
  void removesBrokerOnlyIfOthersHaveSpace() {
    target.deploy(four).close();
    create("stays", 1, 500, 0, 1, 2);
    create("leaves", 1, 600, 3);

    assertRefused(three, "would hold 1,100 MiB, but its volume has 1,024 MiB");

    resize("leaves", 400);
    Changes changes = target.diff(three);
    assertThat(changes.steps())
        .extracting(Step::title)
        .contains("drain brokers, copying about 400 MiB");
    resize("leaves", 524);
    target.deployApproved(three, changes.summary().approval()).close();
    assertThat(replicas("leaves")).hasSize(1).doesNotContain(3);
  }

  @Test
  void removesNoBrokerIfDisksOfOthersAreFull() {
    target.deploy(four).close();
    create("leaves", 1, 600, 3);
    simulation.change("other files", () -> simulation.kafka.freeBytes = 100 << 20);

    assertRefused(three, "would receive 600 MiB, but its disk has 100 MiB free");
  }

  @Test
  void namesBrokersWithoutVolumes() {
    // The model keeps the logs of brokers without volumes.
    simulation.judgeOnlyBy(() -> {});
    ClusterSpec without =
        cluster(three).kafka(kafka -> kafka.storage(new StorageSpec.Ephemeral())).build();
    target.deploy(Pair.FEWER_BROKERS.before.apply(without)).close();
    create("leaves", 1, 2_000, 3, 0, 1);

    assertThat(target.diff(without).steps())
        .extracting(Step::title)
        .contains("drain brokers, copying about 2,000 MiB; the capacity of broker 2 is unknown");
  }

  @Test
  @Repeat
  void addsReplicasOnlyIfBrokersHaveSpace() {
    ClusterSpec one =
        three.editTopic(
            "grows", topic -> topic.partitions(1).replicas(2).setting(KafkaModel.MINIMUM, "1"));
    UnaryOperator<ClusterSpec> more = spec -> spec.editTopic("grows", topic -> topic.replicas(3));
    target.deploy(one).close();
    int free = replicas("grows").contains(0) ? (replicas("grows").contains(1) ? 2 : 1) : 0;
    create("stays", 1, 500, free);
    resize("grows", 600);
    String excess = "broker " + free + " would hold 1,100 MiB";

    assertRefused(more.apply(one), excess);
    assertThatThrownBy(() -> target.update(Layout.CLUSTER, simulation.namespace, more))
        .hasMessageContaining(excess);
    assertThat(replicas("grows")).hasSize(2);

    ClusterSpec larger =
        cluster(more.apply(one)).kafka(kafka -> kafka.storage(persistent("2Gi"))).build();
    assertThat(target.diff(larger).steps())
        .extracting(Step::title)
        .contains("change settings of topics, copying about 600 MiB");
    target.deploy(larger).close();
    assertThat(replicas("grows")).hasSize(3);
  }

  @Test
  void countsAddedReplicasAfterThoseOfRemovedBroker() {
    target.deploy(four).close();
    create("leaves", 1, 520, 3, 0, 1);
    create("grows", 1, 500, 0);
    ClusterSpec both = three.editTopic("grows", topic -> topic.partitions(1).replicas(3));
    assertThat(target.diff(both).changes()).noneMatch(change -> change.action() == Action.REFUSE);

    resize("grows", 504);
    create("stays", 1, 1, 2);

    assertRefused(both, "broker 2 would hold 1,025 MiB");
  }

  @Test
  void rebalancesOnlyIfBrokersHaveSpace() {
    try (KubernetesDeployment kafka = target.deploy(three)) {
      create("crowded", 6, 100, 0);
      create("stays", 1, 900, 1, 2);

      assertThatThrownBy(kafka::rebalance)
          .hasMessageContainingAll(
              "lack the space for a rebalance", "but its volume has 1,024 MiB");

      resize("stays", 1);
      kafka.rebalance();
    }
  }

  @Test
  @Repeat
  void cancelsOnlyOwnReassignmentsWhenRemovalIsTakenBack() {
    target.deploy(four).close();
    create("leaves", 1, 10, 3);
    create("other", 1, 10, 3);
    simulation.change("slow moves", () -> simulation.kafka.lagging.addAll(REMAINING));
    simulation
        .admin()
        .alterPartitionReassignments(
            Map.of(
                new TopicPartition("other", 0),
                Optional.of(new NewPartitionReassignment(List.of(0)))));
    KubernetesTarget slow =
        target.throttleReplication(DataSize.of("1Mi")).readyWithin(Duration.ofSeconds(3));
    assertThatThrownBy(() -> slow.deploy(three)).hasMessageContaining("to cancel the removal");
    assertThat(replicas("leaves")).hasSize(2);

    Changes back = target.diff(four);
    Announcements announced = Announcements.of(back, simulation, List.of());
    Caller caller = new Caller(simulation);
    caller.before(
        "kafka/alterPartitionReassignments",
        () -> simulation.require(simulation.kafka.dynamic("0").containsKey(RATE), "no throttle"));
    caller.target.deployApproved(four, back.summary().approval()).close();

    announced.check(simulation, caller.parts);
    assertThat(back.toString()).contains("- Reassignments: a removal of brokers is taken back");
    assertThat(replicas("leaves")).containsExactly(3);
    assertThat(replicas("other")).containsExactly(0, 3);
    assertThat(simulation.kafka.dynamic("0")).doesNotContainKey(RATE);
    simulation.change("the brokers catch up", simulation.kafka.lagging::clear);
    assertThat(target.diff(four)).matches(NoWork::isEmpty);
  }
}
