package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.difference.Difference;
import java.util.List;
import java.util.stream.Stream;

/**
 * Adds missing and expiring certificates and passwords to the Secrets of a secured cluster, before
 * the configuration of nodes names them.
 */
final class IssueCredentials implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.CREDENTIALS;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return DeploymentSteps.step(
        Kind.CREDENTIALS,
        "",
        Stream.concat(
                difference.of(Kind.CREDENTIALS).stream().map(difference::item),
                difference.drift().credentials().stream())
            .toList());
  }

  @Override
  public boolean hasWork(ClusterInspection cluster) {
    return cluster
        .security()
        .filter(security -> !security.credentialChanges().isEmpty())
        .isPresent();
  }

  @Override
  public void run(Rollout rollout) {
    rollout.apply(Kind.CREDENTIALS);
    rollout.security().ifPresent(security -> rollout.setFormerCredentials(security.issue()));
  }
}
