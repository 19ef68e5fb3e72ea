package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.consent.StoredApprovals;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.state.PendingUpdate;
import dev.slipway.kubernetes.internal.call.write.Effect;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.engine.review.Review;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The checks that changes pass before the first one is made. */
final class Approvals {

  private Approvals() {}

  /**
   * Refuses an approval that is neither that of these changes, nor that of the call that has begun
   * them. The message lacks the valid one, which only a review may yield.
   */
  static void requireSame(String cluster, String approved, ChangeSet now) {
    // The deployment may compare more than the approved diff has, but not less.
    if (!now.approval().equals(approved)
        && !(now.approval() + Review.PARTIAL).equals(approved)
        && !now.consent().begunApprovals().contains(approved)) {
      throw new ApplyException(
          FailureCode.NOT_APPROVED,
          "Cluster '"
              + cluster
              + "': approval "
              + PrintableText.of(approved)
              + " does not match the present changes. The cluster or the specification has changed since the diff, or the approved changes are already applied"
              + now.notCompared().stream()
                  .map(part -> "; not compared: " + part)
                  .collect(Collectors.joining())
              + "; this call changed nothing\n  fix: review the changes again, and pass their approval");
    }
  }

  /**
   * Refuses the risks of an update that nobody has accepted. An accepted kind covers only what the
   * specification changes against the last finished change, and what the caller has named.
   *
   * @param pending the unfinished updates, with what their callers have accepted
   */
  static void requireAccepted(UpdateRequest request, ChangeSet changes, PendingUpdate pending) {
    String prefix = ClusterRef.of(request.next()).prefix();
    if (!request.accepted().contains(Risk.Kind.DELETES_DATA)) {
      Findings.requireNone(
          FailureCode.TIMED_OUT,
          prefix + "the risks of the update are unknown, since ready brokers don't respond",
          changes.notCompared().stream()
              .filter(part ->
                  part.kind().hasTopics()
                      && part.obstacle() != NotCompared.Obstacle.NO_READY_BROKER)
              .toList(),
          "repeat the call when the brokers respond. If you accept that the update may delete records, pass Risk.Kind.DELETES_DATA to update(...)");
    }
    PendingUpdate earlier = pending.without(request.changed());
    List<ChangeRisk> refused =
        open(
            changes.risks(),
            earlier,
            kind -> request.accepted().contains(kind),
            delta -> isOwn(delta, request, earlier));
    Findings.requireNoneNamingAll(
        FailureCode.NOT_APPROVED,
        prefix + "the update has risks that were not accepted",
        refused,
        (refused.stream().anyMatch(risk -> risk.code() == RiskCode.RESTORED_ACLS)
                ? "to keep a lock-out, let the function remove these permissions. Otherwise, if"
                : "if")
            + " you accept these consequences, pass "
            + refused.stream()
                .map(risk -> "Risk.Kind." + risk.kind())
                .distinct()
                .collect(Collectors.joining(" and "))
            + " to update(...)");
    Findings.requireNoneNamingAll(
        FailureCode.NOT_APPROVED,
        prefix
            + "the accepted risks cover what the function changes, but the update would also undo changes by hand",
        open(changes.consent().unrequested(), earlier, kind -> false, delta -> false),
        "let the function set the values that the cluster has. If you accept these consequences, name the topics and users with undoManualChanges(...) of the target");
  }

  /** Returns the parts of some risks that need an acceptance, and have none. */
  private static List<ChangeRisk> open(
      List<ChangeRisk> risks,
      PendingUpdate earlier,
      Predicate<Risk.Kind> isAccepted,
      Predicate<Delta> isOwn) {
    List<ChangeRisk> parts = new ArrayList<>();
    for (ChangeRisk risk : risks) {
      boolean hasKind = isAccepted.test(risk.kind());
      List<Delta> others =
          risk.deltas().stream()
              .filter(delta ->
                  !(hasKind && isOwn.test(delta))
                      && !earlier.covers(
                          delta, new Effect.Value(delta, Set.of(risk.code())).deletesRecords()))
              .toList();
      if ((StoredApprovals.STOPPING.contains(risk.kind())
              || risk.code() == RiskCode.RESTORED_ACLS
              || risk.code() == RiskCode.WIDENED_ACLS)
          && (risk.deltas().isEmpty() ? !hasKind : !others.isEmpty())) {
        parts.add(risk.of(others));
      }
    }
    return parts;
  }

  /**
   * Checks that a change isn't that of a topic which only the update of another caller has edited.
   */
  private static boolean isOwn(Delta delta, UpdateRequest request, PendingUpdate earlier) {
    return request.mayRepeatAny()
        || !(delta.subject() instanceof Subject.Topic topic)
        || request.edited().topics().contains(topic.name())
        || !earlier.entities().topics().contains(topic.name());
  }
}
