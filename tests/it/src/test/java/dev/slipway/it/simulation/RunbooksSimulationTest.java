package dev.slipway.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the {@code slipway} commands of the runbooks, and compares their output with the pages.
 * Tests with pods run the {@code kubectl} commands and the verification.
 */
@Tag("api-server")
class RunbooksSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private static final String CHECK = "Check";
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private final Simulation simulation = Simulation.start(API.client());
  private final KubernetesModel kubernetes = simulation.kubernetes;
  private final KubernetesTarget target = new Caller(simulation).target;
  private final List<String> kubectl = new ArrayList<>();
  private final ManualPage manual;

  RunbooksSimulationTest(@TempDir Path folder) {
    manual =
        new ManualPage(simulation, target, folder)
            .withOtherCommands(words -> {
              kubectl.add(
                  String.join(" ", words)
                      .replace(simulation.namespace, "orders")
                      .replace(Layout.CLUSTER, "orders"));
              return "";
            });
  }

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
  void recoversOfflinePartitions() {
    deploy(spec(Layout.DEDICATED));
    assertThat(manual.follow("recovery.md", "Find your runbook")).isOne();
    stopBrokersInTurn(() -> kubernetes.loseVolume("shop-broker-2"));

    String page = "offline-partitions.md";
    assertThat(manual.follow(page, CHECK)).isOne();
    assertThat(manual.run("slipway get orders --show-secrets | slipway apply -", 1))
        .contains("not accepted: not-compared");
    assertThat(
            manual.run(
                "slipway get orders --show-secrets | slipway apply - --accept-risk not-compared",
                3))
        .contains("wait with empty volumes");
    assertThat(manual.follow(page, "Step 3: Review the elections")).isOne();
    assertThat(manual.follow(page, "Step 4: Elect the leaders")).isOne();
    assertThat(manual.follow("recovery.md", "Apply the stored specification")).isOne();
    manual.follow(page, "Step 5: Apply the stored specification");

    assertPaymentsKept();
  }

  @Test
  void recoversFromStaleVolume() {
    deploy(spec(Layout.DEDICATED));
    stopBrokersInTurn(() -> {
      kubernetes.removePod("shop-broker-2");
      simulation.kafka.restoreCopy("shop-broker-2");
    });

    String page = "stale-volume.md";
    assertThat(manual.follow(page, CHECK)).isOne();
    assertThat(manual.follow(page, "Step 2: Review the elections")).isOne();
    assertThat(manual.follow(page, "Step 3: Elect the leaders")).isOne();
    manual.follow(page, "Step 4: Apply the stored specification");

    assertPaymentsKept();
  }

  @Test
  void diagnosesClaimsThatAreLostOrBeingDeleted() {
    deploy(spec(Layout.DEDICATED));
    Resource<PersistentVolumeClaim> claim =
        API.client()
            .persistentVolumeClaims()
            .inNamespace(simulation.namespace)
            .withName("data-shop-broker-1");

    claim.patch(MERGE, "{\"spec\":{\"volumeName\":\"pvc-1\"}}");
    claim.delete();
    assertThat(manual.follow("terminating-pvc.md", CHECK)).isOne();
    manual.follow("terminating-pvc.md", "Give up a volume instead");
    assertDiagnosisAdvisesKubectl(3);

    simulation.change("its Kubernetes node fails", () -> kubernetes.failNode("shop-broker-1"));
    claim.subresource("status").patch(MERGE, "{\"status\":{\"phase\":\"Lost\"}}");
    assertThat(manual.follow("lost-volume.md", CHECK)).isOne();
  }

  @Test
  void diagnosesLossOfAllReplicas() throws Exception {
    deploy(spec(Layout.DEDICATED));
    try (Admin admin = simulation.admin()) {
      admin.createTopics(List.of(new NewTopic("refunds", Map.of(0, List.of(1, 2))))).all().get();
    }
    simulation.settle();
    simulation.change(
        "both brokers of the partition lose their volumes",
        () -> List.of("shop-broker-1", "shop-broker-2").forEach(kubernetes::loseVolume));
    simulation.settle();
    assertThat(manual.run("slipway recover orders", 1))
        .contains("refunds-0: broker 1 becomes its leader; any records from offset 0 on are lost");

    simulation.change(
        "both brokers were in sync",
        () -> {
          kubernetes.loseVolume("shop-broker-1");
          partitions("refunds").get(0).inSync.add(1);
        });
    simulation.settle();
    assertThat(manual.follow("lost-replicas.md", CHECK)).isOne();
    manual.follow("lost-replicas.md", "Step 2: Start the brokers empty");
    assertDiagnosisAdvisesKubectl(1);
  }

  @Test
  void diagnosesLostMajorityOfZooKeeper() {
    deploy(spec(Layout.ZOOKEEPER));
    restart("shop-zookeeper-0", "Notification: n.sid:1, n.zxid:0xffffffffffffffff");
    restart("shop-zookeeper-1", "Notification: n.sid:2, n.zxid:0xffffffffffffffff");

    assertThat(manual.follow("lost-quorum.md", "With ZooKeeper")).isOne();
    assertThat(manual.run("slipway diagnose orders", 1))
        .contains("the server does not respond: java.")
        .doesNotContain("respond: null");
  }

  @Test
  void diagnosesLostControllers() {
    deploy(spec(Layout.DEDICATED));
    String noVoters = "Starting voters are VoterSet(voters={})";

    restart("shop-controller-0", noVoters);
    restart("shop-controller-1", noVoters);
    assertThat(manual.follow("lost-quorum.md", "With KRaft")).isOne();

    restart("shop-controller-2", noVoters);
    assertThat(manual.follow("lost-metadata.md", CHECK)).isOne();
  }

  private ClusterSpec spec(Layout layout) {
    return layout
        .spec(simulation.namespace)
        .withoutTopic("orders")
        .withoutTopic("audit")
        .editTopic("payments", topic -> topic.partitions(3));
  }

  private void deploy(ClusterSpec spec) {
    target.deploy(spec).close();
    simulation.judgeOnlyBy(() -> {});
  }

  /** Writes a payment to each partition, and starts the brokers again after a failure. */
  private void stopBrokersInTurn(Runnable failureOfLastBroker) {
    simulation.change(
        "the brokers stop in turn",
        () -> {
          partitions("payments")
              .forEach(one -> one.append(Instant.now().toEpochMilli(), "key", "value"));
          kubernetes.pending.add("shop-broker-2");
          List.of("shop-broker-0", "shop-broker-1").forEach(kubernetes::removePod);
          failureOfLastBroker.run();
        });
    simulation.settle();
    Condition.end(simulation);
    simulation.settle();
  }

  private void assertPaymentsKept() {
    simulation.settle();
    assertThat(simulation.kafka.brokers()).hasSize(3);
    assertThat(partitions("payments"))
        .allMatch(one -> one.leader >= 0 && one.records().size() == 1);
  }

  private List<TopicModel.Partition> partitions(String topic) {
    return Objects.requireNonNull(simulation.kafka.topics.get(topic)).partitions;
  }

  private void restart(String pod, String log) {
    simulation.change(
        pod + " starts empty",
        () -> {
          kubernetes.starting.put(pod, log);
          kubernetes.restartContainer(pod);
        });
    simulation.settle();
  }

  private void assertDiagnosisAdvisesKubectl(int exitCode) {
    assertThat(kubectl).isNotEmpty();
    assertThat(manual.run("slipway diagnose orders", exitCode)).contains(kubectl);
  }
}
