package dev.slipway.kubernetes.internal.step.preflight;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.render;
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
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class UnknownVolumeCheckTest {
  private static final String CLAIM = "data-orders-broker-0";
  private static final RenderedPlan PLAN =
      RenderedPlan.of(
          Planner.plan(
              ClusterSpec.builder()
                  .name("orders")
                  .quorum(new CombinedKraft())
                  .kafka(kafka -> kafka.brokers(1).storage("1Gi"))
                  .build(),
              KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build()),
          new ServerVersion(1, 36),
          ProviderSource.of(UnknownVolumeCheckTest.class.getClassLoader()),
          Patches.none());

  static Stream<PersistentVolumeClaim> claimsThatMayHaveData() {
    return Stream.of(
            claim().editSpec().withVolumeName("kept"),
            claim().editSpec().withStorageClassName(""),
            claim().editSpec().withNewSelector().endSelector(),
            claim().editSpec().withNewDataSource(null, "PersistentVolumeClaim", "old"),
            claim().editSpec().withNewDataSourceRef(null, "PersistentVolumeClaim", "old", null))
        .map(spec -> spec.endSpec().build());
  }

  @ParameterizedTest
  @MethodSource("claimsThatMayHaveData")
  void refusesClaimUntilItIsAssignedOrDeclaredEmpty(PersistentVolumeClaim claim) {
    assertThatThrownBy(() -> check(List.of(claim)))
        .satisfies(hasCode(FailureCode.DATA_AT_RISK))
        .hasMessageContainingAll(
            "pvc " + CLAIM,
            InternalLabels.CLUSTER_ID + "=CLUSTER_ID",
            Labels.CLUSTER + "=orders",
            "nothing was changed");
    assertThatCode(
            () -> {
              check(
                  List.of(
                      claim
                          .edit()
                          .editMetadata()
                          .addToAnnotations(UnknownVolumeCheck.EMPTY, "true")
                          .endMetadata()
                          .build()));
              check(
                  List.of(
                      claim
                          .edit()
                          .editMetadata()
                          .addToLabels(Labels.CLUSTER, "orders")
                          .endMetadata()
                          .build()));
              check(
                  List.of(
                      claim
                          .edit()
                          .editMetadata()
                          .withName("data-orders-broker-1")
                          .endMetadata()
                          .build()));
              check(
                  List.of(
                      claim
                          .edit()
                          .editMetadata()
                          .withDeletionTimestamp("2027-01-01T00:00:00Z")
                          .endMetadata()
                          .build()));
            })
        .doesNotThrowAnyException();
  }

  @Test
  void refusesOnlyVolumeThatClaimOfNodeWouldGet() {
    PersistentVolume reserved = volume("orders", CLAIM, "");

    assertThatThrownBy(() -> check(List.of(), reserved))
        .hasMessageContaining("PersistentVolume kept is reserved");
    assertThatThrownBy(() -> check(List.of(claim().build()), reserved))
        .hasMessageContaining("pvc " + CLAIM);
    assertThatCode(() ->
            check(
                List.of(claim().build()),
                volume("orders", CLAIM, "released"),
                volume("other", CLAIM, ""),
                volume("orders", "other", "")))
        .doesNotThrowAnyException();
  }

  private static void check(List<PersistentVolumeClaim> claims, PersistentVolume... volumes) {
    UnknownVolumeCheck.check(PLAN, claims, List.of(volumes));
  }

  private static PersistentVolumeClaimBuilder claim() {
    return new PersistentVolumeClaimBuilder()
        .withNewMetadata()
        .withNamespace("orders")
        .withName(CLAIM)
        .endMetadata()
        .withNewSpec()
        .endSpec();
  }

  private static PersistentVolume volume(String namespace, String claim, String uid) {
    return new PersistentVolumeBuilder()
        .withNewMetadata()
        .withName("kept")
        .endMetadata()
        .withNewSpec()
        .withNewClaimRef()
        .withNamespace(namespace)
        .withName(claim)
        .withUid(uid)
        .endClaimRef()
        .endSpec()
        .build();
  }

  @Test
  void isNeededOnlyForNewKraftClusterWithVolumes() {
    ExistingObjects none = ExistingObjects.of(List.of());

    assertThat(UnknownVolumeCheck.isNeeded(PLAN, none)).isTrue();
    assertThat(UnknownVolumeCheck.isNeeded(PLAN, ExistingObjects.of(PLAN.objects()))).isFalse();
    assertThat(UnknownVolumeCheck.isNeeded(render(zookeeper(1, 1)), none)).isFalse();
    assertThat(
            UnknownVolumeCheck.isNeeded(render(withoutVolumes(combined(1), NodeRole.BROKER)), none))
        .isFalse();
  }
}
