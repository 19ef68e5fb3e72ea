package dev.slipway.core.internal.admin;

import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.probe.SecuredAccess;
import java.util.Optional;
import java.util.Set;

/** The users that a running cluster is to have. */
public interface UserUpdate {
  /** Returns the planned security, with the users. */
  SecurityPlan plan();

  /** Returns the password of a user; empty if it has none. */
  Optional<String> password(String user);

  /** Checks whether it is recorded that Kafka has accepted the present password of a user. */
  default boolean wasAccepted(String user) {
    return false;
  }

  /** Returns the principals of earlier plans. Those that aren't in this plan are deleted. */
  Set<String> formerPrincipals();

  /** Returns the access to single brokers, which apply a change at different times. */
  SecuredAccess access();
}
