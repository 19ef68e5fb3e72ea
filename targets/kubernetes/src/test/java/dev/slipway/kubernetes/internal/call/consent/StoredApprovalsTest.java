package dev.slipway.kubernetes.internal.call.consent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StoredApproval;
import dev.slipway.kubernetes.internal.call.state.TestStates;
import dev.slipway.kubernetes.internal.call.state.Unfinished;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StoredApprovalsTest {
  private static final List<String> GOAL = List.of("specification", "patch");
  private static final Subject AUDIT = new Subject.Topic("audit");
  private static final Delta SHORTER = Delta.of(AUDIT, "retention.ms", 9, 1);
  private static final Delta FEWER = Delta.of(AUDIT, Subject.Topic.REPLICAS, 3, 2);
  private static final ChangeRisk DELETES = risk(RiskCode.DELETED_RECORDS, SHORTER);
  private static final ChangeRisk RESTARTS = risk(RiskCode.ONLY_BROKER_RESTARTS);

  private static ChangeRisk risk(RiskCode code, Delta... deltas) {
    return ChangeRisk.ofDeltas(code, List.of(deltas));
  }

  private static ChangeRisk restored(String user) {
    return ChangeRisk.ofDeltas(
        RiskCode.RESTORED_ACLS,
        Delta.ofAcls(Set.of(), Set.of(new AclPlan(user, "TOPIC", "audit", false, "READ"))));
  }

  private static ClusterState state(String spec) {
    return StateCodec.read(
        TestStates.object(Map.of()).edit().addToData(OwnerObject.SPEC, spec).build());
  }

  /** Returns the state with a specification, after an approved deployment was interrupted. */
  private static Optional<ClusterState> interrupted(String spec, ChangeRisk... approved) {
    Optional<ClusterState> before = Optional.of(state("before"));
    StoredApproval approval =
        StoredApprovals.of(GOAL, before, List.of(approved), List.of())
            .with("a1")
            .between(before, state("after"));
    ClusterState state = state(spec);
    StateCodec.set(
        state.object(),
        StateField.UNFINISHED,
        Optional.of(Unfinished.ofDeployment("7f", Set.of(), Optional.of(approval))));
    return Optional.of(state);
  }

  private static boolean holds(
      Optional<ClusterState> state, List<ChangeRisk> risks, List<ChangeRisk> unspecified) {
    return StoredApprovals.of(GOAL, state, risks, unspecified).digests().contains("a1");
  }

  @Test
  void holdsOnlyForSameGoalAndOwnStates() {
    assertThat(
            List.of(
                interrupted("before"),
                interrupted("after"),
                interrupted("of another caller"),
                Optional.of(state("after")),
                Optional.<ClusterState>empty()))
        .map(state -> holds(state, List.of(), List.of()))
        .containsExactly(true, true, false, false, false);
    assertThat(
            StoredApprovals.of(
                    List.of("specification", "other patch"),
                    interrupted("after"),
                    List.of(),
                    List.of())
                .digests())
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource(RiskCode.class)
  void endsWithNewRiskThatStopsOrIsUnspecified(RiskCode code) {
    List<ChangeRisk> risks = List.of(risk(code));

    assertThat(holds(interrupted("after"), risks, List.of()))
        .isEqualTo(
            code.kind() == Risk.Kind.INTERRUPTS_CLIENTS
                || code.kind() == Risk.Kind.WEAKENS_SECURITY);
    assertThat(holds(interrupted("after"), risks, risks)).isFalse();
    assertThat(holds(interrupted("after", risk(code)), risks, risks)).isTrue();
  }

  @Test
  void deletesRecordsOfTopicsOnlyFromApprovedValues() {
    assertThat(
            List.of(
                SHORTER,
                Delta.of(AUDIT, "retention.ms", 30, 1),
                Delta.of(AUDIT, "retention.bytes", 9, 1),
                Delta.of(new Subject.Topic("orders"), "retention.ms", 9, 1)))
        .map(delta ->
            holds(
                interrupted("after", DELETES),
                List.of(risk(RiskCode.DELETED_RECORDS, delta)),
                List.of()))
        .containsExactly(true, false, false, false);
  }

  @Test
  void holdsForSpecifiedValuesThatLaterStepsShow() {
    Optional<ClusterState> state = interrupted("after", DELETES, risk(RiskCode.LOWER_DURABILITY));

    assertThat(
            List.of(
                risk(
                    RiskCode.DELETED_RECORDS,
                    Delta.of(new Subject.Topic("orders"), "retention.ms", 9, null)),
                risk(
                    RiskCode.DELETED_RECORDS,
                    Delta.of(new Subject.Settings(), "log.retention.ms", 9, 1)),
                risk(RiskCode.LOWER_DURABILITY, FEWER)))
        .allMatch(risk -> holds(state, List.of(risk), List.of()));
  }

  @Test
  void undoesOnlyManualChangesThatWereApproved() {
    Optional<ClusterState> state =
        interrupted("after", restored("ann"), risk(RiskCode.LOWER_DURABILITY, FEWER));

    assertThat(
            List.of(
                restored("ann"),
                restored("bob"),
                risk(
                    RiskCode.LOWER_DURABILITY,
                    Delta.of(AUDIT, Subject.Topic.REPLICAS, 4, 2),
                    Delta.of(new Subject.Options(), "kafka.brokers", 3, 2)),
                risk(RiskCode.LOWER_DURABILITY, Delta.of(AUDIT, "min.insync.replicas", 2, 1))))
        .map(risk -> holds(state, List.of(risk), List.of(risk)))
        .containsExactly(true, false, true, false);
  }

  @Test
  void keepsRisksOfBegunApprovalOnlyWhileItHolds() {
    assertThat(
            StoredApprovals.kinds(
                StoredApprovals.of(
                    GOAL, interrupted("after", DELETES), List.of(RESTARTS), List.of())))
        .containsOnly(Risk.Kind.DELETES_DATA, Risk.Kind.INTERRUPTS_CLIENTS);
    assertThat(
            StoredApprovals.kinds(
                StoredApprovals.of(
                    GOAL, interrupted("other", DELETES), List.of(RESTARTS), List.of())))
        .containsOnly(Risk.Kind.INTERRUPTS_CLIENTS);
  }
}
