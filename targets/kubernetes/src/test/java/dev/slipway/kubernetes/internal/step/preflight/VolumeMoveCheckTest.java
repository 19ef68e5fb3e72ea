package dev.slipway.kubernetes.internal.step.preflight;

import static dev.slipway.core.model.StorageSpec.persistent;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.classes;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.difference;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.kraft;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.recorded;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.admin.PartitionSync;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.step.apply.VolumeMove;
import dev.slipway.kubernetes.internal.step.apply.VolumeMoves;
import dev.slipway.kubernetes.internal.step.replica.MoveSafety;
import dev.slipway.kubernetes.internal.step.replica.Transfer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class VolumeMoveCheckTest {

  private static final StorageSpec FIXED = persistent("1Gi", "fixed");

  private static VolumeMoves moves(ClusterSpec before, ClusterSpec next) {
    return difference(next, running(before), classes()).volumeMoves();
  }

  private static String possible(ClusterSpec before, UnaryOperator<ClusterSpec.Builder> change) {
    ClusterSpec next = change.apply(before.toBuilder()).build();
    return refusal(() -> VolumeMoveCheck.requirePossible(plan(next), moves(before, next)));
  }

  private static String ofBrokers(ClusterSpec before, StorageSpec storage) {
    return possible(before, spec -> spec.kafka(kafka -> kafka.storage(storage)));
  }

  @Test
  void needsConsentUntilMoveHasBegun() {
    ClusterSpec next = with(combined(3), kafka -> kafka.storage(FIXED));
    List<HasMetadata> begun =
        recorded(StateField.MOVING_VOLUMES, "orders-broker/fixed/1073741824", running(combined(3)));

    assertThat(refusal(() -> VolumeMoveCheck.requireBegun("orders", moves(combined(3), next))))
        .startsWith("UNSUPPORTED_CHANGE")
        .contains(
            "from 1Gi of the default class to 1Gi of class fixed",
            "deployApproved(...)",
            "deleteEmptiedVolumes()");
    assertThat(
            refusal(() ->
                VolumeMoveCheck.requireBegun("orders", difference(next, begun).volumeMoves())))
        .isEmpty();
  }

  @Test
  void needsOtherNodesThatKeepData() {
    assertThat(
            List.of(
                ofBrokers(zookeeper(1, 2), FIXED),
                ofBrokers(combined(3), FIXED),
                possible(
                    zookeeper(3, 1), spec -> spec.zookeeper(servers -> servers.storage(FIXED))),
                possible(
                    kraft(3, 1), spec -> spec.kraft(controllers -> controllers.storage(FIXED)))))
        .containsOnly("");
    assertThat(ofBrokers(kraft(3, 1), FIXED))
        .startsWith("UNSUPPORTED_CHANGE")
        .contains("deploy 2 brokers");
    assertThat(ofBrokers(combined(1), FIXED)).contains("deploy 3 brokers");
    assertThat(ofBrokers(with(combined(1), kafka -> kafka.version("3.8.1")), FIXED))
        .contains("restore a backup");
    assertThat(possible(kraft(1, 3), spec -> spec.kraft(controllers -> controllers.storage(FIXED))))
        .contains("deploy 3 controllers");
    assertThat(possible(zookeeper(1, 3), spec -> spec.zookeeper(servers -> servers.storage(FIXED))))
        .contains("migrate to kraft(...)");
  }

  @Test
  void refusesStaticVolumesAndMigration() {
    assertThat(ofBrokers(combined(3), persistent("1Gi", "local"))).contains("No provisioner");
    assertThat(ofBrokers(with(combined(3), kafka -> kafka.storage(FIXED)), persistent("1Gi", "")))
        .contains("No provisioner");
    ClusterSpec migrating =
        zookeeper(3, 3).toBuilder()
            .migration(
                new MigrationSpec(
                    KraftSpec.builder().controllers(1).build(), MigrationSpec.Phase.CONTROLLERS))
            .build();
    assertThat(ofBrokers(migrating, FIXED)).contains("migrates to KRaft");
  }

  @Test
  void namesDataThatDoesntFitAndTopicsThatWouldStop() {
    VolumeMove move =
        moves(combined(3), with(combined(3), kafka -> kafka.storage(FIXED))).open().get(0);
    MoveSafety large = safety(900L << 20, 1);
    MoveSafety strict = safety(800L << 20, 2);

    assertThat(refusal(() -> VolumeMoveCheck.requireSafe("orders", move, large, Set.of())))
        .contains("orders-broker-2 needs 900 MiB", "at least 1126Mi")
        .doesNotContain("orders-broker-0");
    assertThat(refusal(() -> VolumeMoveCheck.requireSafe("orders", move, strict, Set.of())))
        .contains("min.insync.replicas: ledger");
    assertThat(refusal(() -> VolumeMoveCheck.requireSafe("orders", move, strict, Set.of("ledger"))))
        .isEmpty();
  }

  @Test
  void needsSpaceForSecondReplicasOnPresentVolumes() {
    LongFunction<Optional<String>> check =
        mebibytes ->
            VolumeMoveCheck.whyNoSpace(
                new Transfer(
                    Transfer.NONE.sizes(), Map.of(1, mebibytes << 20), Map.of(1, 1L << 30)),
                Set.of("single"));

    assertThat(refusal(() -> VolumeMoveCheck.requireNone("orders", "node", check.apply(1_024))))
        .isEmpty();
    assertThat(refusal(() -> VolumeMoveCheck.requireNone("orders", "node", check.apply(1_025))))
        .contains(
            "UNSUPPORTED_CHANGE",
            "node keeps its volume",
            "with second replicas of single, broker 1 would hold 1,025 MiB");
  }

  private static MoveSafety safety(long bytes, int minimum) {
    return new MoveSafety(
        List.of(
            new PartitionSync(
                new PartitionReplicas("ledger", 0, List.of(1, 2), bytes), Set.of(1, 2), minimum)));
  }
}
