package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.testing.ManualShell;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Follows the runbooks for a lost volume and for a lost majority of the quorum. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Repeat
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "runs the commands with bash")
class VolumeLossClusterTest {
  private final RealCluster real = RealCluster.connect();
  private final String name = real.registerNamespace("loss");
  private final ClusterSpec spec =
      cluster(name)
          .zookeeper(servers -> servers.servers(3).storage(persistent("1Gi")))
          .kafka(brokers -> brokers.brokers(3).storage(persistent("1Gi")))
          .expose(nodePortPerBroker())
          .build();
  private KubernetesDeployment kafka;

  @TempDir Path folder;

  @BeforeAll
  void deploy() {
    kafka = real.target().deploy(spec);
  }

  @AfterAll
  void clean() {
    if (kafka != null) {
      kafka.close();
    }
    real.close();
  }

  @Test
  void restoresReplicasOfBroker() throws Exception {
    assertNoRecordLostWithoutVolumeOf("broker-1");
  }

  /**
   * Tests the lost volume of one server. {@link #restoresMostZooKeeperServersFromOne} tests the
   * loss of several.
   */
  @Test
  void restoresDataOfZooKeeperServer() throws Exception {
    assertNoRecordLostWithoutVolumeOf("zookeeper-2");
  }

  /**
   * Tests the lost volumes of most servers. Servers don't vote without data, so the deployment
   * stops until one of them is exempt from the validation.
   */
  @Test
  void restoresMostZooKeeperServersFromOne() throws Exception {
    try (Ledger ledger = Ledger.open(kafka)) {
      ledger.awaitMore(50);
      List<PersistentVolumeClaim> claims = new ArrayList<>();
      for (int server : List.of(1, 2)) {
        kafka.server(server).kill();
        claims.add(delete(claim("zookeeper-" + (server - 1))));
      }
      assertThat(kafka.diagnose().toString())
          .startsWith("Cluster '" + name + "': ")
          .contains(
              "data lost: %1$s-zookeeper-0, %1$s-zookeeper-1; no topics are created"
                  .formatted(name),
              name + "-zookeeper-0: its pod does not exist");
      claims.forEach(this::recreate);

      ManualShell manual = manual();
      String page = "lost-quorum.md";
      String exemption = "Step 2: Let enough empty members vote";
      assertThatThrownBy(() -> real.target().deploy(spec))
          .isInstanceOf(NotReadyException.class)
          .satisfies(hasCode(FailureCode.NODES_NOT_READY))
          .hasMessageContaining("the data is on " + name + "-zookeeper-2")
          .hasMessageContaining(manual.commands(page, exemption));
      manual.follow(page, "With ZooKeeper");
      manual.follow(page, exemption);
      manual.follow(page, "Step 3: Apply the stored specification");
      manual.follow(page, "Step 4: Verify the cluster");

      assertNoRecordLost(ledger);
    }
  }

  private void assertNoRecordLostWithoutVolumeOf(String node) throws Exception {
    try (Ledger ledger = Ledger.open(kafka)) {
      ledger.awaitMore(50);
      List<Resource<? extends HasMetadata>> gone =
          List.of(claim(node), real.client().pods().inNamespace(name).withName(name + "-" + node));
      List<String> before = gone.stream().map(it -> it.get().getMetadata().getUid()).toList();
      ManualShell manual = manual().replacing("broker-1", node);
      String page = "lost-volume.md";

      manual.follow(page, "Find the disk");
      manual.follow(page, "Step 1: Delete the PVC and the pod");
      for (Resource<? extends HasMetadata> object : gone) {
        object.waitUntilCondition(
            now -> now != null && !before.contains(now.getMetadata().getUid()),
            5,
            TimeUnit.MINUTES);
      }
      manual.follow(page, "Step 2: Apply the stored specification");
      manual.follow(page, "Step 4: Verify the cluster");

      assertNoRecordLost(ledger);
    }
  }

  private static PersistentVolumeClaim delete(Resource<PersistentVolumeClaim> claim) {
    PersistentVolumeClaim deleted = claim.get();
    claim.delete();
    claim.waitUntilCondition(Objects::isNull, 5, TimeUnit.MINUTES);
    return deleted;
  }

  /** Creates the same claim again, for a new volume. */
  private void recreate(PersistentVolumeClaim deleted) {
    real.client()
        .resource(
            new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(deleted.getMetadata().getNamespace())
                .withName(deleted.getMetadata().getName())
                .withLabels(deleted.getMetadata().getLabels())
                .endMetadata()
                .withNewSpecLike(deleted.getSpec())
                .withVolumeName(null)
                .endSpec()
                .build())
        .create();
  }

  private Resource<PersistentVolumeClaim> claim(String node) {
    return real.client()
        .persistentVolumeClaims()
        .inNamespace(name)
        .withName("data-" + name + "-" + node);
  }

  private ManualShell manual() {
    return new ManualShell(folder).replacing("orders", name);
  }

  private void assertNoRecordLost(Ledger ledger) throws Exception {
    ledger.awaitMore(50);
    ledger.check();
    Until.met(() -> kafka.diagnose().isHealthy());
  }
}
