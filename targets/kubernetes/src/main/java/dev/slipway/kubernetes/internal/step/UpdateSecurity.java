package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.difference.Difference;
import java.util.List;

/**
 * Makes the running brokers of a secured cluster read their certificates, and sets the ACLs,
 * passwords and quotas of its users.
 */
final class UpdateSecurity implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.SECURITY;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return DeploymentSteps.step(Kind.SECURITY, "", difference.drift().security());
  }

  @Override
  public boolean hasWork(ClusterInspection cluster) {
    return cluster
            .plan()
            .spec()
            .security()
            .filter(security -> security.migrationStage() > 0)
            .isPresent()
        || cluster
            .security()
            .filter(
                security ->
                    !security.hasRecordedPasswords(cluster.access())
                        || !cluster.brokersMatch(
                            admin ->
                                security.certificateChanges(cluster.access(), admin).isEmpty()
                                    && security
                                        .userChanges(cluster.access(), admin, true)
                                        .isEmpty()))
            .isPresent();
  }

  @Override
  public void run(Rollout rollout) {
    if (!rollout.restartsBrokersLater()) {
      rollout
          .security()
          .ifPresent(
              security ->
                  rollout
                      .context()
                      .requests()
                      .run(() -> security.update(rollout.formerCredentials(), rollout.access())));
    }
  }
}
