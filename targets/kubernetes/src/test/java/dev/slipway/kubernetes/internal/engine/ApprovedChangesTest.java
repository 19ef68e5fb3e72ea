package dev.slipway.kubernetes.internal.engine;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.difference;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared.Kind;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared.Obstacle;
import dev.slipway.kubernetes.internal.call.changeset.OptionChanges;
import dev.slipway.kubernetes.internal.call.state.StoredApproval;
import dev.slipway.kubernetes.internal.call.write.Effect;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.change.risk.RiskRules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApprovedChangesTest {
  private static final ClusterSpec SPEC = zookeeper(1, 2);
  private static final Subject AUDIT = new Subject.Topic("audit");
  private static final Delta SHORTER = Delta.of(AUDIT, "retention.ms", 9, 1);
  private static final Delta REVOKED =
      Delta.of(new Subject.Password("User:ann"), "password", "***", null);
  private final List<Delta> inKafka = new ArrayList<>();
  private final List<ChangeRisk> risks = new ArrayList<>();
  private final List<NotCompared> notCompared = new ArrayList<>();
  private final Set<Risk.Kind> accepted = new HashSet<>();
  private final Set<Delta> byHand = new HashSet<>();
  private ApprovedChanges.Context context = ApprovedChanges.Context.of(plan(SPEC));

  private Optional<StoredApproval> begun = Optional.empty();

  private boolean covers(Effect effect) {
    return new ApprovedChanges(
            new ChangeSet(
                List.of(),
                OptionChanges.NONE,
                inKafka,
                Set.of(),
                risks,
                notCompared,
                "",
                List.of(),
                new ChangeSet.Consent(List.of(), List.of(), begun)),
            accepted,
            delta -> !byHand.contains(delta),
            context)
        .covers(effect);
  }

  private boolean covers(Delta delta) {
    return covers(new Effect.Value(delta, RiskRules.of(List.of(delta)).keySet()));
  }

  private void list(RiskCode code, Delta... deltas) {
    risks.add(ChangeRisk.ofDeltas(code, List.of(deltas)));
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
  void acceptsRiskOfUncomparedTopicOnlyIfItIsRequested() {
    Delta fewer = Delta.of(AUDIT, Subject.Topic.REPLICAS, 3, 2);
    notCompared.add(NotCompared.of(Kind.TOPICS, Obstacle.NO_RESPONSE));
    accepted.add(Risk.Kind.DELETES_DATA);
    assertThat(covers(fewer)).isTrue();

    byHand.add(fewer);
    assertThat(covers(fewer)).isFalse();
  }

  @Test
  void revokesUncomparedAccessOnlyAsRequestedPartOfBegunApproval() {
    notCompared.add(NotCompared.of(Kind.USERS, Obstacle.NO_RESPONSE));
    assertThat(covers(REVOKED)).isFalse();

    begun = Optional.of(new StoredApproval(Set.of("first"), "goal", Set.of(), Set.of()));
    assertThat(covers(REVOKED)).isTrue();

    byHand.add(REVOKED);
    assertThat(covers(REVOKED)).isFalse();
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
