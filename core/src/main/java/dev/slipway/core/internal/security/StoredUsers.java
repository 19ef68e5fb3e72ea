package dev.slipway.core.internal.security;

import dev.slipway.core.internal.admin.UserUpdate;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.probe.SecuredAccess;
import java.util.Optional;
import java.util.Set;

/**
 * The users of a plan with their stored passwords.
 *
 * @param plan the security of the cluster
 * @param credentials the credentials of all users
 * @param formerPrincipals the principals of earlier plans
 * @param access the access to single brokers
 */
public record StoredUsers(
    SecurityPlan plan, Credentials credentials, Set<String> formerPrincipals, SecuredAccess access)
    implements UserUpdate {
  /** Copies the set. */
  public StoredUsers {
    formerPrincipals = Set.copyOf(formerPrincipals);
  }

  @Override
  public Optional<String> password(String user) {
    return credentials.find(user + Credentials.PASSWORD);
  }
}
