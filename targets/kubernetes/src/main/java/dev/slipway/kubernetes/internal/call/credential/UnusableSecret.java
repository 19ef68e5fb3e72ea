package dev.slipway.kubernetes.internal.call.credential;

import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;

/** The failure for a Secret of the user that a listener can't use. */
final class UnusableSecret {
  private UnusableSecret() {}

  /**
   * Returns the failure.
   *
   * @param secret the Secret, as {@code namespace/name}
   * @param kept what the brokers keep instead
   */
  static ApplyException of(
      SecurityPlan plan,
      ListenerPlan listener,
      String secret,
      String kept,
      IllegalArgumentException cause) {
    return new ApplyException(
        FailureCode.CREDENTIALS_UNAVAILABLE,
        "Cluster '%s', listener %s: Secret %s: %s; the brokers keep %s\n  fix: create or correct the Secret, then try again"
            .formatted(plan.cluster().name(), listener.name(), secret, cause.getMessage(), kept),
        cause);
  }
}
