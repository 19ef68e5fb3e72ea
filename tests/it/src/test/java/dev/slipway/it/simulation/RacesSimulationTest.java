package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the safety checks of a deployment with a cluster that changes at the worst moment. */
@Tag("api-server")
class RacesSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final KafkaModel kafka = simulation.kafka;
  private final ClusterSpec three = Layout.DEDICATED.spec(simulation.namespace);
  private final ClusterSpec four = Pair.MORE_BROKERS.after.apply(three);
  private final ClusterSpec withoutVolumes =
      cluster(three).kafka(brokers -> brokers.storage(StorageSpec.ephemeral())).build();
  private final Caller caller = new Caller(simulation, Duration.ofMinutes(1));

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
  void plansAgainAfterDeploymentJustBeforeLease() {
    deploy(three);
    caller.before(
        "leases/",
        () -> {
          deploy(four);
          createSingleReplicas(3);
        });

    caller.target.deploy(Pair.TOPICS.after.apply(three)).close();

    assertThat(kafka.broker(3)).isEmpty();
    assertThat(singleReplicas()).hasSize(1).doesNotContain(3);
  }

  @Test
  void drainsTopicThatIsCreatedAfterFirstDrain() {
    deploy(four);

    caller
        .before("configmaps/shop-broker", () -> createSingleReplicas(3))
        .target
        .deploy(three)
        .close();

    assertThat(singleReplicas()).hasSize(1).doesNotContain(3);
  }

  @Test
  @Repeat
  void drainsAgainAfterKilledRemoval() {
    deploy(four);
    killBefore("statefulsets/shop-broker", three);
    createSingleReplicas(3);

    deploy(three);

    assertThat(singleReplicas()).hasSize(1).doesNotContain(3);
  }

  @Test
  void copiesTopicThatIsCreatedWhileRestartWaits() {
    deploy(withoutVolumes);
    simulation.change("brokers lose the controller", () -> kafka.uninformed.addAll(List.of(1, 2)));

    deployWaiting(
        Pair.BUFFER.after.apply(withoutVolumes), "waits: ", () -> createSingleReplicas(0, 1, 2));

    assertThat(singleReplicas()).containsExactly(0, 1, 2);
  }

  @Test
  void removesTemporaryReplicasOfKilledRestart() {
    deploy(withoutVolumes);
    createSingleReplicas(0);
    killBefore("kafka/electLeaders", Pair.BUFFER.after.apply(withoutVolumes));
    assertThat(singleReplicas()).hasSize(2);

    deploy(withoutVolumes);

    assertThat(singleReplicas()).containsExactly(0);
  }

  @Test
  void restartsNoControllerWhileTwoLag() {
    ClusterSpec five = Pair.MORE_QUORUM_NODES.after.apply(three);
    deploy(five);
    simulation.change(
        "two controllers lag",
        () -> kafka.laggingVoters.addAll(List.of("shop-controller-0", "shop-controller-1")));

    deployWaiting(
        cluster(five)
            .kraft(controllers -> controllers.resources(resources -> resources.cpu("1")))
            .build(),
        "waits: ",
        () -> assertThat(simulation.kubernetes.restarted).isEmpty());
  }

  @Test
  void restartsNoBrokerWhileOnePartitionNeedsIt() {
    deploy(three);
    simulation.change(
        "one replica lags",
        () -> {
          kafka.lagging.add("shop-broker-2");
          topic("orders").partitions.get(0).lose(2);
        });

    deployWaiting(
        Pair.BUFFER.after.apply(three),
        "waits: orders-0",
        () -> assertThat(simulation.kubernetes.restarted).isEmpty());
  }

  @Test
  void raisesNoMinimumWhileBrokerIsDown() {
    IntFunction<ClusterSpec> withMinimum =
        minimum ->
            cluster(three)
                .kafka(brokers ->
                    brokers.topic(
                        "orders",
                        topic ->
                            topic
                                .partitions(3)
                                .replicas(minimum + 1)
                                .setting(KafkaModel.MINIMUM, Integer.toString(minimum))))
                .build();
    deploy(withMinimum.apply(1));
    Condition.BROKER_DOWN.begin(simulation, Layout.DEDICATED);

    deployWaiting(
        withMinimum.apply(2),
        "shop-broker-1 is ",
        () -> assertThat(topic("orders").settings).containsEntry(KafkaModel.MINIMUM, "1"));

    assertThat(topic("orders").settings).containsEntry(KafkaModel.MINIMUM, "2");
  }

  @Test
  void refusesApprovalAfterChangeByHandInSameStep() {
    deploy(three);
    ClusterSpec next = Pair.TOPICS.after.apply(three);
    String approval = caller.target.diff(next).summary().approval();
    simulation.change(
        "a retention rises", () -> topic("orders").settings.put("retention.ms", "-1"));

    assertThatThrownBy(() -> caller.target.deployApproved(next, approval))
        .hasMessageContaining("this call changed nothing");
  }

  @Test
  void refusesVolumesOfTooFewControllers() {
    deploy(three);
    simulation.install(true, three, three);
    caller.target.attach(Layout.CLUSTER, simulation.namespace).delete();
    simulation.expectDeletionWithVolumes();
    for (String claim : List.of("data-shop-controller-0", "data-shop-controller-1")) {
      simulation.change(
          "a volume is lost",
          () -> {
            API.client()
                .persistentVolumeClaims()
                .inNamespace(simulation.namespace)
                .withName(claim)
                .delete();
            simulation.kubernetes.observe("persistentvolumeclaims", claim);
          });
    }
    simulation.settle();

    assertThatThrownBy(() -> caller.target.diff(three)).hasMessageContaining("1 of 3 controllers");
  }

  private void deploy(ClusterSpec spec) {
    new Caller(simulation).target.deploy(spec).close();
  }

  /** Deploys, and ends all conditions after an action when the deployment first reports a wait. */
  private void deployWaiting(ClusterSpec spec, String message, Runnable action) {
    AtomicBoolean hasWaited = new AtomicBoolean();
    caller
        .target
        .progress(event -> {
          if (event.message().contains(message) && !hasWaited.getAndSet(true)) {
            action.run();
            Condition.end(simulation);
          }
        })
        .deploy(spec)
        .close();
    assertThat(hasWaited).isTrue();
  }

  private void killBefore(String write, ClusterSpec spec) {
    Future<?> call =
        caller.before(write, caller::kill).begin(target -> target.deploy(spec).close());
    Deadline.never().until(Duration.ofMillis(10), () -> call.isDone() || caller.isKilled());
    assertThat(caller.isKilled()).isTrue();
    call.cancel(true);
    simulation.expireLease();
    simulation.settle();
  }

  /** Creates a topic with one partition on each of these brokers. */
  private void createSingleReplicas(int... brokers) {
    Map<Integer, List<Integer>> replicas =
        IntStream.range(0, brokers.length)
            .boxed()
            .collect(
                Collectors.toMap(partition -> partition, partition -> List.of(brokers[partition])));
    simulation
        .admin()
        .createTopics(
            List.of(new NewTopic("single", replicas).configs(Map.of(KafkaModel.MINIMUM, "1"))));
  }

  private List<Integer> singleReplicas() {
    return topic("single").partitions.stream()
        .flatMap(partition -> partition.replicas.stream())
        .toList();
  }

  private TopicModel topic(String name) {
    return Objects.requireNonNull(kafka.topics.get(name));
  }
}
