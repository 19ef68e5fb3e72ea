package dev.slipway.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.advice.Diagnosis;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the diagnosis of lost volumes, and the waits of brokers that could discard records. */
@Tag("api-server")
class LossesSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final KubernetesModel kubernetes = simulation.kubernetes;
  private final KubernetesTarget target = new Caller(simulation).target;
  private final KafkaModel kafka = simulation.kafka;

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  void namesLostVolumesAndEmptyServersOfZooKeeper() {
    deploy(Layout.ZOOKEEPER.spec(simulation.namespace));

    assertThat(afterLossOf("zookeeper-0")).contains("replicate the metadata");
    assertThat(afterLossOf("zookeeper-[01]"))
        .contains("until these ZooKeeper servers are back", "pvc/data-shop-zookeeper-1");
    assertThat(afterLossOf("zookeeper-.")).contains("another ZooKeeper");
    assertThat(afterLossOf("broker-0")).contains("replicate the records");
    assertThat(afterLossOf("broker-.")).contains("all records are lost");

    IntStream.of(0, 1).forEach(this::emptyServer);
    assertThat(afterLossOf("")).contains("the data is on shop-zookeeper-2", "kubectl exec");
    emptyServer(2);
    assertThat(afterLossOf("")).contains("no ZooKeeper server has data");
  }

  private void emptyServer(int ordinal) {
    startWithLog(
        "shop-zookeeper-" + ordinal,
        "Notification: n.sid:" + (ordinal + 1) + ", n.zxid:0xffffffffffffffff");
  }

  @Test
  void namesLostVolumesAndEmptyControllers() {
    deploy(Layout.DEDICATED.spec(simulation.namespace));

    assertThat(afterLossOf("controller-[01]")).contains("no controller leads");
    assertThat(afterLossOf("controller-.")).contains("no controller has the metadata");

    IntStream.of(0, 1).forEach(this::emptyController);
    assertThat(afterLossOf("")).contains("the metadata is on shop-controller-2", "directory.id");
    emptyController(2);
    assertThat(afterLossOf("")).contains("no controller has the metadata");
  }

  private void emptyController(int ordinal) {
    startWithLog("shop-controller-" + ordinal, "Starting voters are VoterSet(voters={})");
  }

  @Test
  void warnsOfEmptyMajorityInStaticQuorum() {
    deploy(Pair.UPGRADE.before.apply(Layout.COMBINED.spec(simulation.namespace)));

    assertThat(afterLossOf("broker-[01]")).contains("a majority without metadata", "--replicas=0");
  }

  @Test
  void holdsBackLastReplicaWhileItCantBeCompared() {
    deploy(Layout.DEDICATED.spec(simulation.namespace));
    simulation.change(
        "the brokers stop in turn",
        () -> {
          kubernetes.pending.add("shop-broker-2");
          List.of("shop-broker-0", "shop-broker-1", "shop-broker-2").forEach(kubernetes::removePod);
        });
    simulation.settle();

    assertThat(waitWith(GuardModel.Fault.FAILED_REQUEST)).contains("can't be read");
    assertThat(waitWith(GuardModel.Fault.NO_METADATA)).contains("return no metadata");
    assertThat(waitWith(GuardModel.Fault.NO_LOG_ENDS))
        .contains("it is registered, but can't be reached");
    simulation.change("its volume is lost", () -> kubernetes.loseVolume("shop-broker-2"));
    assertThat(waitWith(GuardModel.Fault.STALE_REGISTRATION)).contains("haven't noticed its end");
  }

  @Test
  void electsNoOtherLeaderWhereWaitingCopyHasLatestRecords() {
    deploy(Layout.DEDICATED.spec(simulation.namespace));
    simulation.change(
        "the last broker gets further orders, and then a copy of its volume",
        () -> {
          List.of("audit", "orders").forEach(this::append);
          kubernetes.pending.add("shop-broker-2");
          List.of("shop-broker-0", "shop-broker-1").forEach(kubernetes::removePod);
          List.of("orders", "orders").forEach(this::append);
          kubernetes.removePod("shop-broker-2");
          kafka.restoreCopy("shop-broker-2");
        });
    simulation.settle();
    Condition.end(simulation);
    simulation.settle();

    try (KubernetesDeployment running = target.attach(Layout.CLUSTER, simulation.namespace)) {
      assertThat(running.recoverPartitions()).containsExactly("audit-0");
    }
    simulation.settle();
    assertThat(partitions("orders")).allMatch(partition -> partition.records().size() == 2);
  }

  @Test
  void namesWayOutForOutdatedBrokersThatWaitForEachOther() {
    deploy(Layout.DEDICATED.spec(simulation.namespace));
    simulation.change(
        "two brokers return with copies, and each was the last in sync of a partition",
        () -> {
          List.of("orders", "orders").forEach(this::append);
          for (int broker : List.of(1, 2)) {
            kubernetes.removePod("shop-broker-" + broker);
          }
          for (int broker : List.of(1, 2)) {
            TopicModel.Partition partition = partitions("orders").get(broker);
            partition.leader = -1;
            partition.inSync.clear();
            partition.inSync.add(broker);
            partition.truncate(broker, 1);
          }
        });
    simulation.settle();

    try (KubernetesDeployment running = target.attach(Layout.CLUSTER, simulation.namespace)) {
      assertThatThrownBy(running::recoverPartitions)
          .hasMessageContainingAll(
              "broker 1 waits for orders-1",
              "broker 2 waits for orders-2",
              "--election-type unclean");

      simulation.change(
          "an unclean election", () -> partitions("orders").get(1).electUnclean(List.of(0)));
      simulation.settle();
      assertThat(running.recoverPartitions()).containsExactly("orders-2");
    }
    simulation.settle();
    assertThat(kafka.brokers()).hasSize(3);
  }

  @Test
  void electsSingleReplicaOnNewVolume() {
    deploy(Layout.DEDICATED.spec(simulation.namespace));
    simulation.admin().createTopics(List.of(new NewTopic("single", Map.of(0, List.of(2)))));
    simulation.settle();
    TopicModel.Partition single = partitions("single").get(0);
    simulation.change(
        "the only replica starts with a new volume",
        () -> {
          append("single");
          single.awaitsElection = true;
          kubernetes.loseVolume("shop-broker-2");
        });
    simulation.settle();
    assertThat(single.leader).isNegative();

    try (KubernetesDeployment running = target.attach(Layout.CLUSTER, simulation.namespace)) {
      assertThat(running.recoverPartitions()).containsExactly("single-0");
    }

    assertThat(single.leader).isEqualTo(2);
  }

  private void append(String topic) {
    partitions(topic).forEach(one -> one.append(Instant.now().toEpochMilli(), "key", "value"));
  }

  private List<TopicModel.Partition> partitions(String topic) {
    return Objects.requireNonNull(kafka.topics.get(topic)).partitions;
  }

  @Test
  void startsWithoutComparisonOnlyIfOtherBrokersAreDown() {
    deploy(Layout.DEDICATED.spec(simulation.namespace));
    simulation.change(
        "all brokers stop, and one returns",
        () -> {
          kubernetes.pending.addAll(List.of("shop-broker-0", "shop-broker-1"));
          List.of("shop-broker-0", "shop-broker-1", "shop-broker-2").forEach(kubernetes::removePod);
        });
    simulation.settle();

    assertThat(kafka.broker(2)).isPresent();
    assertThat(kafka.guardLines.get("shop-broker-2")).contains("starts without a comparison");
  }

  private String waitWith(GuardModel.Fault fault) {
    simulation.change(
        fault.name(),
        () -> {
          kafka.guardFault = fault;
          kubernetes.pending.clear();
        });
    simulation.settle();
    assertThat(kafka.broker(2)).isEmpty();
    return simulation.read(() -> kubernetes.log("shop-broker-2")).orElseThrow();
  }

  private void deploy(ClusterSpec spec) {
    target.deploy(spec).close();
    simulation.judgeOnlyBy(() -> {});
  }

  private void startWithLog(String pod, String log) {
    simulation.change(
        pod + " starts empty",
        () -> {
          kubernetes.starting.put(pod, log);
          kubernetes.restartContainer(pod);
        });
    simulation.settle();
  }

  /** Returns the diagnosis while the claims of the nodes that match a pattern are lost. */
  private String afterLossOf(String nodes) {
    for (PersistentVolumeClaim claim :
        simulation.read(() -> List.copyOf(kubernetes.claims.values()))) {
      String phase = claim.getMetadata().getName().matches("data-shop-" + nodes) ? "Lost" : "Bound";
      API.client()
          .resource(claim)
          .subresource("status")
          .patch(
              PatchContext.of(PatchType.JSON_MERGE), "{\"status\":{\"phase\":\"" + phase + "\"}}");
    }
    try (KubernetesDeployment running = target.attach(Layout.CLUSTER, simulation.namespace)) {
      List<Diagnosis.Loss> losses = running.diagnose().losses();
      assertThat(losses).hasSize(1);
      return losses.get(0).toString();
    }
  }
}
