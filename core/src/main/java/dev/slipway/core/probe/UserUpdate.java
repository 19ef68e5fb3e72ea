package dev.slipway.core.probe;

import dev.slipway.core.internal.plan.SecurityPlan;
import java.util.Optional;
import java.util.Set;
import org.apiguardian.api.API;

/**
 * The users that a running cluster is to have.
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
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
