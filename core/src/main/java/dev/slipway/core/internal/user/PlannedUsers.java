package dev.slipway.core.internal.user;

import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.plan.ClusterPlan;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/** Lists the users and ACLs of a plan, also of one that is still changing to TLS. */
public final class PlannedUsers {
  private PlannedUsers() {}

  /** Returns all users, including those that Slipway adds. */
  public static List<UserPlan> of(ClusterPlan plan) {
    return SecurityPlan.of(plan)
        .map(SecurityPlan::allUsers)
        .orElseGet(() -> UserPlan.of(plan.spec(), plan.listeners()));
  }

  /** Checks whether a cluster is secured, and doesn't change between plaintext and TLS. */
  public static boolean isSecured(ClusterPlan plan) {
    return plan.spec().security().filter(security -> security.migrationStage() == 0).isPresent();
  }

  /** Returns the ACLs as Kafka stores them, with principals in place of the names of users. */
  public static Set<AclPlan> aclsInKafka(ClusterPlan plan) {
    return acls(
        plan,
        (user, acl) ->
            new AclPlan(
                user.principal(),
                acl.resource(),
                acl.name(),
                acl.isPrefix(),
                acl.operation(),
                acl.isDenied(),
                acl.host()));
  }

  /** Returns the ACLs of single users and those of all users; none without {@code secured(...)}. */
  public static Set<AclPlan> acls(ClusterPlan plan) {
    return acls(plan, (user, acl) -> acl);
  }

  private static Set<AclPlan> acls(
      ClusterPlan plan, BiFunction<UserPlan, AclPlan, AclPlan> ofUser) {
    Set<AclPlan> acls = new HashSet<>();
    plan.spec()
        .security()
        .ifPresent(security -> {
          acls.addAll(SharedPermissions.acls(security));
          for (UserPlan user : of(plan)) {
            user.acls().forEach(acl -> acls.add(ofUser.apply(user, acl)));
          }
        });
    return acls;
  }
}
