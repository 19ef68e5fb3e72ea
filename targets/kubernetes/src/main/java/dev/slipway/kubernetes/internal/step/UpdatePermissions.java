package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.user.IssuerSettings;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.kubernetes.change.Step;

/**
 * Sets the ACLs, passwords and quotas of a secured cluster early if a node isn't ready. {@link
 * UpdateSecurity} waits for all nodes, so no permission could be withdrawn until they are repaired.
 */
final class UpdatePermissions implements DeploymentStep {
  @Override
  public Step.Kind kind() {
    return Step.Kind.SECURITY;
  }

  @Override
  public void run(Rollout rollout) {
    if (rollout.isDegraded()) {
      update(rollout);
    }
  }

  /**
   * Makes the changes if the cluster is secured and serves. They wait for the restarts if a running
   * broker would give the new ACLs of one issuer's users to another issuer.
   */
  static void update(Rollout rollout) {
    if (rollout
        .serving()
        .filter(PlannedUsers::isSecured)
        .filter(running -> !IssuerSettings.withdrawsPrincipals(running, rollout.plan()))
        .isPresent()) {
      rollout
          .security()
          .ifPresent(security ->
              rollout.context().requests().run(() -> security.updatePermissions(rollout.access())));
    }
  }
}
