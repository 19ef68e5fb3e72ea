package dev.slipway.kubernetes.internal.engine;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared.Kind;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared.Obstacle;
import dev.slipway.kubernetes.internal.call.changeset.OptionChanges;
import dev.slipway.kubernetes.internal.call.consent.RequestedChanges;
import dev.slipway.kubernetes.internal.call.state.Entities;
import dev.slipway.kubernetes.internal.call.state.PendingUpdate;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StoredApproval;
import dev.slipway.kubernetes.internal.call.state.TestStates;
import dev.slipway.kubernetes.internal.call.write.UndoneChanges;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.engine.review.Review;
import dev.slipway.kubernetes.internal.step.difference.TestClusters;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests which approvals and accepted risks let a call begin its changes. */
class ApprovalsTest {
  private static final ClusterSpec SPEC =
      TestClusters.combined(3)
          .editTopic("audit", topic -> topic.replicas(2).setting("retention.ms", "9"));

  private static void requireAccepted(Set<Risk.Kind> accepted, ChangeSet changes) {
    Approvals.requireAccepted(
        UpdateRequest.of(SPEC, spec -> spec, accepted), changes, PendingUpdate.NONE);
  }

  @ParameterizedTest
  @CsvSource({
    "KAFKA, NO_RESPONSE",
    "KAFKA, FAILED_REQUEST",
    "TOPICS, FAILED_REQUEST",
    "INTERRUPTED_TOPICS, FAILED_REQUEST"
  })
  void refusesUpdateIfReadyBrokersDontReportTopics(Kind kind, Obstacle obstacle) {
    NotCompared part = NotCompared.of(kind, obstacle, "timed out");

    assertThatThrownBy(() -> requireAccepted(Set.of(Risk.Kind.IRREVERSIBLE), without(part)))
        .satisfies(hasCode(FailureCode.TIMED_OUT))
        .hasMessageContainingAll("the risks of the update are unknown", part.toString());
    assertThatCode(() -> requireAccepted(Set.of(Risk.Kind.DELETES_DATA), without(part)))
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({"KAFKA, NO_READY_BROKER", "USERS, FAILED_REQUEST", "SINGLE_BROKERS, UNREADY_BROKERS"})
  void acceptsUpdateWithoutOtherParts(Kind kind, Obstacle obstacle) {
    assertThatCode(
            () -> requireAccepted(Set.of(), without(NotCompared.of(kind, obstacle, "topics"))))
        .doesNotThrowAnyException();
  }

  @Test
  void refusesUpdateWhateverTheFailureSays() {
    NotCompared part = NotCompared.of(Kind.TOPICS, Obstacle.FAILED_REQUEST, "no broker is ready");

    assertThatThrownBy(() -> requireAccepted(Set.of(), without(part)))
        .satisfies(hasCode(FailureCode.TIMED_OUT));
  }

  private static ChangeSet without(NotCompared part) {
    return new ChangeSet(
        List.of(),
        OptionChanges.NONE,
        List.of(),
        Set.of(),
        List.of(),
        List.of(part),
        "",
        List.of());
  }

  @ParameterizedTest
  @CsvSource({"abc, true", "abd, false", "'', false"})
  void acceptsOnlyApprovalOfPresentChanges(String approved, boolean isAccepted) {
    ChangeSet now =
        new ChangeSet(
            List.of(),
            OptionChanges.NONE,
            List.of(),
            Set.of(),
            List.of(),
            List.of(NotCompared.of(Kind.USERS, Obstacle.NO_RESPONSE)),
            "abc",
            List.of());

    assertThat(refusal(() -> Approvals.requireSame("shop", approved, now)))
        .matches(isAccepted ? "" : "(?s)NOT_APPROVED.*not compared: users.*");
    assertThat(
            refusal(() -> Approvals.requireSame("shop", approved + Review.PARTIAL, now)).isEmpty())
        .isEqualTo(isAccepted);
  }

  @Test
  void keepsValidApprovalOutOfRefusal() {
    ChangeSet now =
        new ChangeSet(
            List.of(),
            OptionChanges.NONE,
            List.of(),
            Set.of(),
            List.of(),
            List.of(),
            "4711",
            List.of());

    assertThat(refusal(() -> Approvals.requireSame("shop", "0815", now)))
        .contains("0815")
        .doesNotContain("4711");
  }

  @Test
  void namesEachRiskThatIsNotAccepted() {
    List<String> objects = IntStream.range(10, 50).mapToObj(number -> "Service " + number).toList();
    ChangeSet changes =
        ChangeSet.of(
            List.of(),
            objects.stream()
                .map(object -> ChangeRisk.ofChanges(RiskCode.UNDONE_PATCH, List.of(), object))
                .toList());

    assertThat(refusal(() -> requireAccepted(Set.of(), changes))).contains(objects);
  }

  @ParameterizedTest
  @EnumSource(RiskCode.class)
  void refusesLossesUnlessTheirKindIsAccepted(RiskCode code) {
    ChangeSet changes =
        ChangeSet.of(List.of(), List.of(ChangeRisk.ofDeltas(code, List.of(), 1, 2, 3)));
    boolean isLoss =
        code == RiskCode.RESTORED_ACLS
            || code == RiskCode.WIDENED_ACLS
            || (code.kind() != Risk.Kind.INTERRUPTS_CLIENTS
                && code.kind() != Risk.Kind.WEAKENS_SECURITY);

    assertThat(
            refusal(() -> requireAccepted(EnumSet.complementOf(EnumSet.of(code.kind())), changes)))
        .matches(isLoss ? "(?s)NOT_APPROVED.*pass Risk.Kind." + code.kind() + " to.*" : "");
    assertThat(refusal(() -> requireAccepted(Set.of(code.kind()), changes))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "true, true, false, true",
    "true, true, true, false",
    "false, true, false, true",
    "true, false, false, false"
  })
  void acceptsRiskOnlyForChangeOfFunction(
      boolean hasOwn, boolean undoes, boolean isNamed, boolean isRefused) {
    Subject audit = new Subject.Topic("audit");
    UpdateRequest request =
        UpdateRequest.of(
            SPEC,
            new UpdateRequest.Origin(
                Optional.empty(),
                all -> all.editTopic("audit", topic -> topic.setting("retention.ms", "1"))),
            Set.of(Risk.Kind.DELETES_DATA),
            UndoneChanges.NONE.with(isNamed ? List.of("topic/audit") : List.of()));
    Delta own = Delta.of(audit, "retention.ms", 9, 1);
    Delta byHand = Delta.of(audit, Subject.Topic.REPLICAS, 3, 2);
    List<Delta> deltas =
        Stream.of(own, byHand).filter(delta -> delta.equals(own) ? hasOwn : undoes).toList();
    ChangeRisk harmless = ChangeRisk.ofDeltas(RiskCode.REFUSED_REQUESTS, List.of(own, byHand));

    assertThat(
            List.of(
                List.of(harmless, ChangeRisk.ofDeltas(RiskCode.LOWER_DURABILITY, deltas)),
                deltas.stream()
                    .map(delta ->
                        delta.equals(own)
                            ? ChangeRisk.ofChanges(RiskCode.DELETED_VOLUMES, List.of())
                            : ChangeRisk.ofDeltas(RiskCode.LOWER_DURABILITY, List.of(delta)))
                    .toList()))
        .map(risks -> refusalOf(request, risks, PendingUpdate.NONE))
        .allMatch(text ->
            text.matches(
                isRefused
                    ? "(?s)NOT_APPROVED.*by hand.*audit replicas 3 → 2\n.*undoManualChanges.*"
                    : ""));
  }

  @Test
  void acceptsApprovalOfInterruptedCall() {
    StoredApproval begun = new StoredApproval(Set.of("first"), "goal", Set.of(), Set.of());
    ChangeSet now =
        ChangeSet.NONE.with(new ChangeSet.Consent(List.of(), List.of(), Optional.of(begun)));

    assertThat(refusal(() -> Approvals.requireSame("shop", "first", now))).isEmpty();
    assertThat(refusal(() -> Approvals.requireSame("shop", "other", now)))
        .startsWith("NOT_APPROVED");
  }

  @ParameterizedTest
  @CsvSource({
    "ann, false, 'NOT_APPROVED.*to keep a lock-out.*pass Risk.Kind.WEAKENS_SECURITY to.*'",
    "ann, true, ''",
    "bob, true, 'NOT_APPROVED.*also undo changes by hand.*'"
  })
  void restoresAclOnlyOfEditedUserWithItsRisk(String edited, boolean isAccepted, String expected) {
    ClusterSpec secured =
        SPEC.toBuilder().security(all -> all.user("ann", ann -> ann.consume("audit"))).build();
    UpdateRequest request =
        UpdateRequest.of(
            secured,
            spec ->
                spec.toBuilder()
                    .security(all -> all.user(edited, user -> user.produce("audit")))
                    .build(),
            isAccepted ? Set.of(Risk.Kind.WEAKENS_SECURITY) : Set.of());
    List<Delta> restored =
        Delta.ofAcls(Set.of(), Set.of(new AclPlan("ann", "TOPIC", "audit", false, "READ")));

    assertThat(
            refusalOf(
                request,
                List.of(ChangeRisk.ofDeltas(RiskCode.RESTORED_ACLS, restored)),
                PendingUpdate.NONE))
        .matches("(?s)" + expected);
  }

  private static PendingUpdate pendingAudit(Set<Delta> accepted) {
    Entities audit = new Entities(Set.of("audit"), Set.of());
    return PendingUpdate.of(audit, audit, List.copyOf(accepted), accepted, one -> Set.of());
  }

  private static List<ChangeRisk> shortens(String topic, int before) {
    return List.of(
        ChangeRisk.ofDeltas(
            RiskCode.DELETED_RECORDS,
            List.of(Delta.of(new Subject.Topic(topic), "retention.ms", before, 9))));
  }

  @Test
  void completesOnlyValueThatCallerOfPendingUpdateHasAccepted() {
    PendingUpdate pending = pendingAudit(Set.copyOf(shortens("audit", 20).get(0).deltas()));
    UpdateRequest repeated = UpdateRequest.of(SPEC, spec -> spec, Set.of());
    UpdateRequest replacing =
        UpdateRequest.of(
            SPEC, spec -> spec.editTopic("audit", topic -> topic.partitions(7)), Set.of());

    assertThat(refusalOf(repeated, shortens("audit", 20), pending)).isEmpty();
    assertThat(
            List.of(
                refusalOf(repeated, shortens("audit", 30), pending),
                refusalOf(replacing, shortens("audit", 20), pending)))
        .allMatch(text -> text.matches("(?s)NOT_APPROVED.*fix: if you accept.*DELETES_DATA.*"));
  }

  @ParameterizedTest
  @CsvSource({
    "orders, audit, true",
    "audit, audit, false",
    "'', audit, false",
    "orders, other, false"
  })
  void acceptsNoRiskForPendingTopicOfAnotherCaller(
      String edited, String affected, boolean isRefused) {
    UpdateRequest request =
        UpdateRequest.of(
            SPEC,
            spec -> edited.isEmpty() ? spec : spec.editTopic(edited, topic -> {}),
            Set.of(Risk.Kind.DELETES_DATA));

    assertThat(
            refusalOf(request, shortens(affected, 20), pendingAudit(Set.of()))
                .startsWith("NOT_APPROVED"))
        .isEqualTo(isRefused);
  }

  private static String refusalOf(
      UpdateRequest request, List<ChangeRisk> risks, PendingUpdate pending) {
    List<ChangeRisk> unrequested =
        RequestedChanges.of(
                Optional.of(TestClusters.plan(request.current())),
                TestClusters.plan(request.next()),
                TestStates.with(StateField.PENDING, pending),
                request.undone(),
                true)
            .unrequested(risks, Set::of);
    ChangeSet changes =
        ChangeSet.of(List.of(), risks)
            .with(new ChangeSet.Consent(unrequested, List.of(), Optional.empty()));
    return refusal(() -> Approvals.requireAccepted(request, changes, pending));
  }
}
