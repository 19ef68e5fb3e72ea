package dev.slipway.core.internal.user;

import dev.slipway.core.internal.admin.UserUpdate;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.probe.SecuredAccess;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The users of a plan, of which only some principals are compared and changed. The ACLs, passwords
 * and quotas of all others stay as they are.
 *
 * @param isInScope checks a name in Kafka, without {@code User:}
 * @param keeps checks whether an ACL in the scope stays although the plan lacks it
 */
public record ScopedUsers(UserUpdate all, Predicate<String> isInScope, Predicate<AclPlan> keeps)
    implements UserUpdate {

  /** Returns the test for the principals that an update compares and changes. */
  public static Predicate<String> scopeOf(UserUpdate update) {
    return update instanceof ScopedUsers some ? some.isInScope : principal -> true;
  }

  /** Checks whether an update leaves an ACL that its plan lacks. */
  public static boolean keeps(UserUpdate update, AclPlan acl) {
    return update instanceof ScopedUsers some && some.keeps.test(acl);
  }

  @Override
  public SecurityPlan plan() {
    return all.plan();
  }

  @Override
  public Optional<String> password(String user) {
    return all.password(user);
  }

  @Override
  public boolean wasAccepted(String user) {
    return all.wasAccepted(user);
  }

  @Override
  public Set<String> formerPrincipals() {
    return all.formerPrincipals();
  }

  @Override
  public SecuredAccess access() {
    return all.access();
  }
}
