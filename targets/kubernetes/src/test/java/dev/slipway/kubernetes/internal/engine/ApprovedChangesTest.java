package dev.slipway.kubernetes.internal.engine;

import static dev.slipway.kubernetes.internal.difference.TestClusters.claim;
import static dev.slipway.kubernetes.internal.difference.TestClusters.difference;
import static dev.slipway.kubernetes.internal.difference.TestClusters.find;
import static dev.slipway.kubernetes.internal.difference.TestClusters.kraft;
import static dev.slipway.kubernetes.internal.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.difference.TestClusters.without;
import static dev.slipway.kubernetes.internal.difference.TestClusters.withoutVolumes;
import static dev.slipway.kubernetes.internal.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.change.ChangeItem;
import dev.slipway.kubernetes.internal.change.ChangeRisk;
import dev.slipway.kubernetes.internal.change.ChangeSet;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.change.NotCompared;
import dev.slipway.kubernetes.internal.change.NotCompared.Kind;
import dev.slipway.kubernetes.internal.change.NotCompared.Obstacle;
import dev.slipway.kubernetes.internal.change.OptionChanges;
import dev.slipway.kubernetes.internal.risk.RiskCode;
import dev.slipway.kubernetes.internal.risk.RiskRules;
import dev.slipway.kubernetes.internal.write.Effect;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApprovedChangesTest {
  private static final ClusterSpec SPEC = zookeeper(1, 2);
  private static final Subject AUDIT = new Subject.Topic("audit");
  private static final Delta SHORTER = Delta.of(AUDIT, "retention.ms", 9, 1);
  private static final Delta REVOKED =
      Delta.of(new Subject.Password("User:ann"), "password", "***", null);
  private final List<ChangeStep> steps = new ArrayList<>();
  private final List<Delta> inKafka = new ArrayList<>();
  private final List<ChangeRisk> risks = new ArrayList<>();
  private final List<NotCompared> notCompared = new ArrayList<>();
  private final Set<Risk.Kind> accepted = new HashSet<>();
  private ApprovedChanges.Context context = ApprovedChanges.Context.of(plan(SPEC));

  private boolean covers(Effect effect) {
    return new ApprovedChanges(
            new ChangeSet(
                steps, OptionChanges.NONE, inKafka, Set.of(), risks, notCompared, "", List.of()),
            accepted,
            context)
        .covers(effect);
  }

  private boolean covers(Delta delta) {
    return covers(new Effect.Value(delta, RiskRules.of(List.of(delta)).keySet()));
  }

  private void list(Step.Kind kind, Action action, HasMetadata object) {
    steps.add(new ChangeStep(kind, "", List.of(ChangeItem.of(action, object))));
  }

  private void list(RiskCode code, Delta... deltas) {
    risks.add(ChangeRisk.ofDeltas(code, List.of(deltas)));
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
    context =
        ApprovedChanges.Context.of(
            plan(
                SPEC.toBuilder()
                    .migration(
                        new MigrationSpec(
                            KraftSpec.builder().controllers(1).build(),
                            MigrationSpec.Phase.CONTROLLER_REMOVAL))
                    .build()));
    List<Effect> deletions =
        List.of(
            new Effect.Deletion(claim("orders-controller-0", running(kraft(1, 1)))),
            new Effect.Deletion(claim("orders-broker-0", running(SPEC))));

    assertThat(deletions).noneMatch(this::covers);
    list(RiskCode.DELETED_CONTROLLER_VOLUMES);
    assertThat(deletions).map(this::covers).containsExactly(true, false);
  }

  @ParameterizedTest
  @CsvSource({
    "BROKER, RECORDS_LOST_BY_RESTART, LOST_METADATA",
    "ZOOKEEPER, LOST_METADATA, RECORDS_LOST_BY_RESTART"
  })
  void coversRestartOfOnlyCopyByItsRisk(NodeRole role, RiskCode own, RiskCode other) {
    ClusterSpec spec = withoutVolumes(zookeeper(1, 1), role);
    context = ApprovedChanges.Context.of(difference(spec, running(spec)));
    Effect restart =
        new Effect.Deletion(find(Pod.class, "orders-" + role.word() + "-0", running(spec)));

    assertThat(context.onlyCopies()).hasSize(1);
    list(other);
    assertThat(covers(restart)).isFalse();
    list(own);
    assertThat(covers(restart)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"none, false", "Pod .*, false", ".* data-.*, false", "Pod .*|.* data-.*, true"})
  void coversFeaturesOfNewClusterOrListedUpgrade(String missing, boolean isNew) {
    context = ApprovedChanges.Context.of(difference(SPEC, without(missing, running(SPEC))));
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
  void coversListedValueButNoDeletionOfTopic() {
    Delta deletion = Delta.of(AUDIT, Subject.Topic.WHOLE, "audit", null);
    Delta longer = Delta.of(AUDIT, "retention.ms", 20, 1);
    inKafka.addAll(List.of(SHORTER, deletion));

    assertThat(List.of(SHORTER, deletion, longer))
        .map(this::covers)
        .containsExactly(true, false, false);
    list(RiskCode.DELETED_RECORDS, SHORTER);
    assertThat(covers(longer)).isTrue();
  }

  @Test
  void ratesDeletionOfDynamicSettingByFile() {
    String minimum = "min.insync.replicas";
    ClusterSpec next = with(SPEC, kafka -> kafka.setting(minimum, "2"));
    context =
        ApprovedChanges.Context.of(
            difference(next, running(with(SPEC, kafka -> kafka.setting(minimum, "1")))));

    assertThat(List.of(2, 3))
        .map(dynamic -> covers(Delta.of(new Subject.Settings(), minimum, dynamic, null)))
        .containsExactly(true, false);
  }

  @Test
  void keepsEffectiveRatingOfDeletedRetention() {
    context =
        ApprovedChanges.Context.of(
            difference(
                with(SPEC, kafka -> kafka.setting("log.retention.ms", "50")), running(SPEC)));
    // The running brokers have other files than the planned ones.
    Delta deletion = Delta.of(new Subject.Settings(), "log.retention.ms", 20, null);

    assertThat(covers(new Effect.Value(deletion, Set.of(RiskCode.DELETED_RECORDS)))).isFalse();
  }

  @Test
  void coversTopicThatClientHasCreatedFirstUnlessRecordsAreDeleted() {
    Delta partitions = Delta.of(AUDIT, Subject.Topic.PARTITIONS, 1, 6);
    inKafka.add(Delta.of(AUDIT, Subject.Topic.WHOLE, null, "audit"));

    assertThat(List.of(partitions, SHORTER)).map(this::covers).containsExactly(true, false);
    notCompared.add(NotCompared.of(Kind.TOPICS, Obstacle.NO_RESPONSE));
    assertThat(covers(partitions)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "KAFKA, NO_RESPONSE, true, true, false",
    "TOPICS, NO_RESPONSE, true, false, false",
    "SETTINGS, NO_RESPONSE, false, true, false",
    "USERS, UNFINISHED_SECURITY, false, false, true"
  })
  void coversUnreadPartOnlyWithAcceptedRisks(
      Kind part, Obstacle obstacle, boolean topic, boolean setting, boolean user) {
    List<Delta> losses =
        List.of(SHORTER, Delta.of(new Subject.Settings(), "log.retention.ms", 9, 1));
    notCompared.add(NotCompared.of(part, obstacle));

    assertThat(losses).noneMatch(this::covers);
    assertThat(covers(REVOKED)).isEqualTo(user);
    accepted.add(Risk.Kind.DELETES_DATA);
    assertThat(losses).map(this::covers).containsExactly(topic, setting);
  }
}
