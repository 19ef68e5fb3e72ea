package dev.slipway.kubernetes.internal.engine.review;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.difference;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.find;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.change.Reason;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.render.image.CredentialSecrets;
import dev.slipway.kubernetes.internal.render.image.PatchRecord;
import dev.slipway.kubernetes.internal.step.apply.ObjectChange;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepRisksTest {

  @Test
  void findsPatchThatDeploymentLacks() {
    List<HasMetadata> existing = running(combined(1));
    find(StatefulSet.class, "orders-broker", existing)
        .getMetadata()
        .setAnnotations(Map.of(PatchRecord.ANNOTATION, "spec.minReadySeconds"));
    Difference difference = difference(combined(1), existing);
    difference
        .rendered()
        .objects()
        .forEach(object ->
            difference.objects().put(object, ObjectChange.of(object, Reason.NOT_APPLIED)));

    assertThat(StepRisks.ofPatches(difference))
        .singleElement()
        .extracting(ChangeRisk::names)
        .isEqualTo(List.of("spec.minReadySeconds"));
  }

  @ParameterizedTest
  @CsvSource({
    "STOP, orders-broker-0, STOPPED_BROKERS",
    "STOP, orders-zookeeper-0, ",
    "REMOVE, orders-broker-0, ",
    "DISCARD, orders-broker-0, DELETED_VOLUMES"
  })
  void findsRiskOfDeletion(Step.Kind kind, String pod, @Nullable RiskCode code) {
    ChangeStep step =
        new ChangeStep(
            kind,
            pod.replace("-0", ""),
            List.of(ChangeItem.of(Action.REMOVE, find(Pod.class, pod, running(zookeeper(1, 1))))));

    assertThat(StepRisks.ofDeletion(plan(zookeeper(1, 1)), List.of(step)))
        .map(ChangeRisk::code)
        .isEqualTo(Stream.ofNullable(code).toList());
  }

  @Test
  void findsLossOnlyInDeletedSecretOfCa() {
    ClusterSpec spec = combined(1).toBuilder().security(security -> {}).build();
    String name = new CredentialSecrets(SecurityPlan.of(plan(spec)).orElseThrow()).ofCas();
    List<ChangeItem> changes =
        Stream.<HasMetadata>of(
                new SecretBuilder().withNewMetadata().withName(name).endMetadata().build(),
                new SecretBuilder().withNewMetadata().withName("other").endMetadata().build(),
                new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata().build())
            .map(object -> ChangeItem.of(Action.REMOVE, object))
            .toList();

    assertThat(
            StepRisks.ofDeletion(
                plan(spec), List.of(new ChangeStep(Step.Kind.REMOVE, "", changes))))
        .containsExactly(ChangeRisk.ofChanges(RiskCode.DELETED_CA, changes.subList(0, 1)));
  }
}
