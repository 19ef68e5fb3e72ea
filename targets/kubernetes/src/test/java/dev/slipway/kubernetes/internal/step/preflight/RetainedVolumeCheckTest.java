package dev.slipway.kubernetes.internal.step.preflight;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.claim;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.deleted;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.difference;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.kraft;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.render;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.unready;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.without;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.withoutVolumes;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RetainedVolumeCheckTest {
  private static final String ID = "MkU3OEVBNTcwNTJENDM2Qg";
  private static final ClusterSpec CONTROLLERS =
      ClusterSpec.builder()
          .name("orders")
          .kraft(kraft -> kraft.controllers(3))
          .kafka(kafka -> kafka.brokers(3))
          .build();
  private static final ClusterSpec COMBINED =
      ClusterSpec.builder()
          .name("orders")
          .quorum(new CombinedKraft())
          .kafka(kafka -> kafka.brokers(3))
          .build();

  private final List<HasMetadata> existing = new ArrayList<>();

  @Test
  void acceptsVolumesWithMajorityOfMetadata() {
    assertThatCode(() -> check(CONTROLLERS)).doesNotThrowAnyException();
    addClaims("broker", 3, ID);
    addClaims("controller", 2, ID);

    assertThatCode(() -> check(CONTROLLERS)).doesNotThrowAnyException();
    assertThatCode(() -> check(COMBINED)).doesNotThrowAnyException();
  }

  @Test
  void refusesBrokersWithoutControllerMajority() {
    addClaims("broker", 3, ID);
    addClaims("controller", 1, ID);

    assertThatThrownBy(() -> check(CONTROLLERS))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.DATA_AT_RISK))
        .hasMessageContainingAll("3 brokers", "1 of 3 controllers", "At least 2");
  }

  @Test
  void refusesMinorityOfCombinedNodes() {
    addClaims("broker", 1, ID);

    assertThatThrownBy(() -> check(COMBINED)).hasMessageContaining("1 of 3 controllers");
  }

  /**
   * Tests the volume of a single ZooKeeper server. The other two would be empty and could outvote
   * it.
   */
  @Test
  void refusesMinorityOfZooKeeperServers() {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name("orders")
            .zookeeper(zookeeper -> zookeeper.servers(3))
            .kafka(kafka -> kafka.brokers(3))
            .build();
    addClaims("broker", 3, "");
    addClaims("zookeeper", 1, "");

    assertThatThrownBy(() -> check(spec))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.DATA_AT_RISK))
        .hasMessageContainingAll("1 of 3 ZooKeeper servers", "At least 2");

    addClaims("zookeeper", 2, "");
    assertThatCode(() -> check(spec)).doesNotThrowAnyException();
  }

  /** Tests volumes that a cluster with ZooKeeper of the same name has left. */
  @Test
  void refusesVolumesWithoutMatchingClusterId() {
    addClaims("broker", 3, "");

    assertThatThrownBy(() -> check(COMBINED))
        .hasMessageContaining("3 volumes have the data of another cluster or quorum");
  }

  @Test
  void ignoresExistingCluster() {
    addClaims("broker", 3, ID);
    existing.add(
        new StatefulSetBuilder()
            .withNewMetadata()
            .withNamespace("orders")
            .withName("orders-broker")
            .addToLabels(Labels.COMPONENT, "broker")
            .endMetadata()
            .build());

    assertThatCode(() -> check(CONTROLLERS)).doesNotThrowAnyException();
  }

  private void check(ClusterSpec spec) {
    RetainedVolumeCheck.check(
        RenderedPlan.of(
            Planner.plan(spec, KubernetesFacts.builder().clusterId(ID).build()),
            new ServerVersion(1, 36),
            ProviderSource.of(RetainedVolumeCheckTest.class.getClassLoader()),
            Patches.none()),
        ExistingObjects.of(existing));
  }

  private void addClaims(String component, int count, String id) {
    for (int ordinal = 0; ordinal < count; ordinal++) {
      existing.add(
          new PersistentVolumeClaimBuilder()
              .withNewMetadata()
              .withNamespace("orders")
              .withName("data-orders-" + component + "-" + ordinal)
              .addToLabels(Labels.COMPONENT, component)
              .withAnnotations(id.isEmpty() ? null : Map.of(InternalLabels.CLUSTER_ID, id))
              .endMetadata()
              .build());
    }
  }

  private static String checkKept(ClusterSpec next, List<HasMetadata> existing) {
    return refusal(() -> RetainedVolumeCheck.check(render(next), ExistingObjects.of(existing)));
  }

  private static List<HasMetadata> claimsOf(ClusterSpec spec) {
    return without("(?!PersistentVolumeClaim).*", running(spec));
  }

  @Test
  void refusesBrokersWithoutAnyVolumeOfZooKeeper() {
    ClusterSpec spec = zookeeper(3, 2);

    assertThat(checkKept(spec, deleted(".*zookeeper-.", claimsOf(spec))))
        .startsWith("DATA_AT_RISK")
        .contains("volumes of 2 brokers were kept, but no volume of ZooKeeper");
    assertThat(checkKept(spec, without(".*broker-.", claimsOf(spec)))).isEmpty();
    assertThat(
            checkKept(
                spec, without(".* data-.*zookeeper-.|Stateful.*|Pod .*broker-.", running(spec))))
        .as("running servers")
        .isEmpty();
    assertThat(
            checkKept(
                spec,
                deleted("Pod .*", without(".* data-.*zookeeper-.|Stateful.*", running(spec)))))
        .isNotEmpty();
  }

  @Test
  void ignoresVolumesOfZooKeeperAfterMigration() {
    List<HasMetadata> kept = claimsOf(kraft(1, 2));
    kept.add(claim("orders-zookeeper-0", running(zookeeper(1, 2))));
    kept.add(
        claim("orders-broker-0", running(zookeeper(1, 2)))
            .edit()
            .editMetadata()
            .withName("other")
            .withLabels(Map.of())
            .endMetadata()
            .build());

    assertThat(checkKept(kraft(1, 2), kept)).isEmpty();
  }

  @Test
  void refusesVolumesOfAnotherLayout() {
    ClusterSpec usual = zookeeper(1, 1);
    ClusterSpec moved =
        with(usual, kafka -> kafka.layout(layout -> layout.dataFolder("elsewhere")));
    ClusterSpec renamed =
        with(
            usual,
            kafka ->
                kafka.layout(layout ->
                    layout.statefulSet("other").selectorLabel(Labels.COMPONENT, "kafka")));

    assertThat(checkKept(moved, claimsOf(moved))).isEmpty();
    assertThat(checkKept(moved, claimsOf(usual)))
        .startsWith("DATA_AT_RISK")
        .contains("data-orders-broker-0 has data in the layout 'default'");
    assertThat(checkKept(usual, claimsOf(moved))).contains("but the specification has 'default'");
    assertThat(checkKept(renamed, claimsOf(usual))).contains("data-orders-broker-0");
    assertThat(checkKept(moved, deleted(".*", claimsOf(usual)))).isEmpty();
    List<HasMetadata> foreign = claimsOf(usual);
    claim("orders-broker-0", foreign).getMetadata().setName("copy");
    assertThat(checkKept(moved, foreign)).isEmpty();
  }

  @Test
  void namesVolumesOfBrokersThatPlanLacks() {
    RenderedPlan one = render(zookeeper(1, 1));

    assertThat(RetainedVolumeCheck.unused(one, ExistingObjects.of(claimsOf(zookeeper(1, 2)))))
        .containsExactly("data-orders-broker-1");
    assertThat(RetainedVolumeCheck.unused(one, ExistingObjects.of(running(zookeeper(1, 2)))))
        .isEmpty();
  }

  private static String checkRestart(ClusterSpec deployed, List<HasMetadata> existing) {
    ClusterSpec next =
        deployed.toBuilder().zookeeper(servers -> servers.setting("tickTime", "2500")).build();
    return refusal(() -> RetainedVolumeCheck.checkRestart(difference(next, existing)));
  }

  @Test
  void refusesRestartThatLosesMetadataOfKeptRecords() {
    ClusterSpec spec = withoutVolumes(zookeeper(1, 1), NodeRole.ZOOKEEPER);
    ClusterSpec withoutRecords = withoutVolumes(spec, NodeRole.BROKER);

    assertThat(checkRestart(spec, running(spec)))
        .startsWith("DATA_AT_RISK")
        .contains("the only ZooKeeper server has to restart");
    assertThat(checkRestart(spec, unready(".*broker-0", running(spec)))).isEmpty();
    assertThat(checkRestart(withoutRecords, running(withoutRecords))).isEmpty();
    assertThat(checkRestart(zookeeper(1, 1), running(zookeeper(1, 1)))).isEmpty();
  }
}
