package dev.slipway.kubernetes.internal.review;

import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.model.PrintableText;
import dev.slipway.core.plan.AclPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.UserPlan;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The ACLs that one specification has and the other lacks.
 *
 * @param added those of the next specification
 * @param removed those of the deployed one
 */
public record AclChanges(List<AclPlan> added, List<AclPlan> removed) {
  /** Compares two plans; the first is missing for a new cluster. */
  public static AclChanges of(Optional<ClusterPlan> deployed, ClusterPlan next) {
    Set<AclPlan> before = deployed.map(AclChanges::acls).orElse(Set.of());
    Set<AclPlan> after = acls(next);
    return new AclChanges(
        after.stream().filter(acl -> !before.contains(acl)).toList(),
        before.stream().filter(acl -> !after.contains(acl)).toList());
  }

  private static Set<AclPlan> acls(ClusterPlan plan) {
    Set<AclPlan> acls = new LinkedHashSet<>();
    plan.spec()
        .security()
        .ifPresent(
            security -> {
              UserPlan.of(plan.spec(), plan.listeners()).forEach(user -> acls.addAll(user.acls()));
              acls.addAll(SharedPermissions.acls(security));
            });
    return acls;
  }

  /** Returns one change for each ACL. */
  public List<Change> changes() {
    return Stream.concat(
            added.stream().map(acl -> new Change(Action.CREATE, "ACL of " + acl.user(), text(acl))),
            removed.stream()
                .map(acl -> new Change(Action.REMOVE, "ACL of " + acl.user(), text(acl))))
        .toList();
  }

  static String text(AclPlan acl) {
    return (acl.isDenied() ? "deny " : "allow ")
        + acl.operation()
        + " on "
        + acl.resource()
        + " "
        + PrintableText.of(acl.name())
        + (acl.isPrefix() ? "*" : "")
        + (acl.host().equals("*") ? "" : " from " + acl.host());
  }
}
