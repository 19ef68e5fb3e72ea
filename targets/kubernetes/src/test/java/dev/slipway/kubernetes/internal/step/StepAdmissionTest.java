package dev.slipway.kubernetes.internal.step;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.claim;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.difference;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.find;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.kraft;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.without;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.call.state.TestStates;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.call.write.Effect;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the gate admits for the steps, with and without an approval. */
class StepAdmissionTest {
  private static final ClusterSpec SPEC = zookeeper(1, 2);
  private static final Subject AUDIT = new Subject.Topic("audit");

  private final List<ChangeStep> steps = new ArrayList<>();
  private final List<ChangeRisk> risks = new ArrayList<>();
  private StateValues state = StateValues.NONE;
  private Difference difference = difference(SPEC, running(SPEC));

  private Acceptance acceptance(Optional<ChangeSet> approved, boolean finalizes) {
    return DeploymentSteps.acceptance(new Consent(difference, approved, finalizes, state));
  }

  private boolean covers(Effect effect) {
    return acceptance(Optional.of(ChangeSet.of(steps, risks)), true).covers(effect);
  }

  private boolean covers(Delta delta) {
    return covers(new Effect.Value(delta, Set.of()));
  }

  private void list(RiskCode code) {
    risks.add(ChangeRisk.ofDeltas(code, List.of()));
  }

  private static ClusterSpec migrating(MigrationSpec.Phase phase) {
    return SPEC.toBuilder()
        .migration(new MigrationSpec(KraftSpec.builder().controllers(1).build(), phase))
        .build();
  }

  private void list(Step.Kind kind, Action action, HasMetadata object) {
    steps.add(new ChangeStep(kind, "", List.of(ChangeItem.of(action, object))));
  }

  @Test
  void coversOnlyListedChangesOfVolumes() {
    HasMetadata first = claim("orders-broker-0", running(SPEC));
    HasMetadata second = claim("orders-broker-1", running(SPEC));
    list(Step.Kind.DISCARD, Action.REMOVE, first);
    list(Step.Kind.VOLUMES, Action.PATCH, second);

    assertThat(List.of(first, second, find(Pod.class, "orders-broker-0", running(SPEC))))
        .map(object -> covers(new Effect.Deletion(object)))
        .containsExactly(true, false, true);
    assertThat(covers(new Effect.Expansion(second))).isFalse();
    list(RiskCode.EXPANDED_VOLUMES);
    assertThat(List.of(first, second))
        .map(object -> covers(new Effect.Expansion(object)))
        .containsExactly(false, true);
  }

  @Test
  void coversVolumesOfControllersOnlyInRollback() {
    difference = difference(migrating(MigrationSpec.Phase.CONTROLLER_REMOVAL), running(SPEC));
    List<Effect> deletions =
        List.of(
            new Effect.Deletion(claim("orders-controller-0", running(kraft(1, 1)))),
            new Effect.Deletion(claim("orders-broker-0", running(SPEC))));

    assertThat(deletions).noneMatch(this::covers);
    list(RiskCode.DELETED_CONTROLLER_VOLUMES);
    assertThat(deletions).map(this::covers).containsExactly(true, false);
  }

  @ParameterizedTest
  @CsvSource({"none, false", "Pod .*, false", ".* data-.*, false", "Pod .*|.* data-.*, true"})
  void coversFeaturesOfNewClusterOrListedUpgrade(String missing, boolean isNew) {
    difference = difference(SPEC, without(missing, running(SPEC)));
    Effect features = new Effect.Operation(KafkaWrite.Kind.FEATURES);

    assertThat(covers(features)).isEqualTo(isNew);
    list(RiskCode.FINALIZED_UPGRADE);
    assertThat(covers(features)).isTrue();
  }

  @Test
  void coversWhatFollowsFromSteps() {
    List<Effect> operations =
        List.of(
            new Effect.Operation(KafkaWrite.Kind.ZNODES),
            new Effect.Operation(KafkaWrite.Kind.UNCLEAN_ELECTION));
    List<Delta> deltas =
        List.of(
            Delta.of(AUDIT, Subject.Topic.REPLICAS, 3, 2),
            Delta.of(AUDIT, Subject.Topic.REPLICAS, 3, 1),
            Delta.of(AUDIT, "retention.ms", 3, 2));
    steps.add(new ChangeStep(Step.Kind.RESTART, "", List.of()));
    assertThat(operations).noneMatch(this::covers);
    assertThat(deltas).noneMatch(this::covers);

    Stream.of(Step.Kind.MIGRATE, Step.Kind.DRAIN)
        .forEach(kind -> steps.add(new ChangeStep(kind, "", List.of())));
    assertThat(operations).map(this::covers).containsExactly(true, false);
    assertThat(deltas).map(this::covers).containsExactly(true, false, false);
  }

  @Test
  void coversOnlyRemovalOfRecordedSecondReplicas() {
    state = TestStates.withText(StateField.SECOND_COPIES, "audit/0/1");

    assertThat(
            List.of(
                Delta.of(AUDIT, Subject.Topic.REPLICAS, 2, 1),
                Delta.of(AUDIT, Subject.Topic.REPLICAS, 3, 2),
                Delta.of(AUDIT, "retention.ms", 2, 1),
                Delta.of(new Subject.Topic("aud"), Subject.Topic.REPLICAS, 2, 1)))
        .map(this::covers)
        .containsExactly(true, false, false, false);
  }

  @Test
  void coversReplicasOfAnyTopicWithoutApprovalIfBrokersAreRemoved() {
    List<Effect> effects =
        List.of(
            new Effect.Value(Delta.of(AUDIT, Subject.Topic.REPLICAS, 4, 3), Set.of()),
            new Effect.Value(Delta.of(AUDIT, "retention.ms", 4, 3), Set.of()));
    assertThat(effects).noneMatch(acceptance(Optional.empty(), true)::covers);

    difference = difference(SPEC, running(zookeeper(1, 3)));

    assertThat(effects)
        .map(acceptance(Optional.empty(), true)::covers)
        .containsExactly(true, false);
  }

  @Test
  void coversDataWithoutApprovalOnlyOfLeftoversAndOfRollback() {
    PersistentVolumeClaim leftover = claim("orders-broker-1", running(SPEC));
    PersistentVolumeClaim clone =
        leftover.edit().editMetadata().withName("backup").endMetadata().build();
    List<Effect> effects =
        List.of(
            new Effect.Deletion(
                new ConfigMapBuilder().withNewMetadata().withName("any").endMetadata().build()),
            new Effect.Deletion(leftover),
            new Effect.Deletion(claim("orders-broker-0", running(SPEC))),
            new Effect.Deletion(claim("orders-controller-0", running(kraft(1, 1)))),
            new Effect.Expansion(leftover),
            new Effect.Expansion(clone),
            new Effect.Operation(KafkaWrite.Kind.FEATURES),
            new Effect.Operation(KafkaWrite.Kind.ZNODES),
            new Effect.Operation(KafkaWrite.Kind.UNCLEAN_ELECTION));

    difference.leftovers().add(leftover);
    assertThat(effects)
        .map(acceptance(Optional.empty(), true)::covers)
        .containsExactly(true, true, false, false, true, false, true, false, false);
    difference = difference(migrating(MigrationSpec.Phase.CONTROLLER_REMOVAL), running(SPEC));
    assertThat(effects)
        .map(acceptance(Optional.empty(), false)::covers)
        .containsExactly(true, false, false, true, true, false, false, true, false);
    difference = difference(migrating(MigrationSpec.Phase.DUAL_WRITE), running(SPEC));
    assertThat(acceptance(Optional.empty(), false).covers(effects.get(3))).isFalse();
  }
}
