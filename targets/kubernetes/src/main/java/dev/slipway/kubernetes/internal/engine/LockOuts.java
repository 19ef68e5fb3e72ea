package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.plan.AclPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.UserPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.change.ChangeSet;
import dev.slipway.kubernetes.internal.session.ClusterRef;
import java.util.Set;
import java.util.stream.Collectors;

/** Keeps a user from lifting its own lock-out by an update of its permissions. */
final class LockOuts {
  private LockOuts() {}

  /**
   * Returns the principals of the users that an update changes and keeps. Their denials are
   * compared, so the update either ends the lock-out or is refused.
   */
  static Set<String> affected(UpdateRequest request, ClusterPlan next) {
    return request.changed().users().isEmpty()
        ? Set.of()
        : PlannedUsers.of(next).stream()
            .filter(user -> request.changed().users().contains(user.name()))
            .map(UserPlan::principal)
            .collect(Collectors.toSet());
  }

  /** Refuses to remove a DENY ACL that was added by hand, unless the caller has accepted that. */
  static void requireKept(
      UpdateRequest request, ClusterPlan deployed, ClusterPlan next, ChangeSet changes) {
    if (request.changed().users().isEmpty()
        || request.accepted().contains(Risk.Kind.WEAKENS_SECURITY)) {
      return;
    }
    Set<String> remaining = affected(request, next);
    Set<AclPlan> specified = PlannedUsers.aclsInKafka(deployed);
    Findings.requireNone(
        FailureCode.NOT_APPROVED,
        ClusterRef.of(next.spec()).prefix()
            + "the update would remove DENY ACLs that were added by hand",
        changes.inKafka().stream()
            .filter(
                delta ->
                    delta.after().isEmpty()
                        && delta.subject() instanceof Subject.Acl of
                        && of.acl().isDenied()
                        && remaining.contains(of.acl().user())
                        && !specified.contains(of.acl()))
            .map(delta -> delta.subject().name() + ": " + delta.before().orElseThrow())
            .toList(),
        "to keep the lock-out, make this change with deploy(...). To end it, delete these ACLs, or pass Risk.Kind.WEAKENS_SECURITY to update(...)");
  }
}
