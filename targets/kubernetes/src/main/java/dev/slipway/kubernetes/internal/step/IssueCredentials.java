package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.internal.user.ProviderTokens;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.credential.CredentialSources;
import dev.slipway.kubernetes.internal.call.credential.SaslPasswords;
import dev.slipway.kubernetes.internal.call.observe.ServiceAccountTokens;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import java.util.List;
import java.util.Optional;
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
    return DeploymentSteps.objects(Kind.CREDENTIALS, difference);
  }

  @Override
  public Work inspect(ClusterInspection cluster) {
    Difference difference = cluster.difference();
    IssuedCredentials issued = IssuedCredentials.of(cluster);
    Work work =
        Work.of(
            Kind.CREDENTIALS,
            "",
            Stream.concat(
                    difference.of(Kind.CREDENTIALS).stream().map(difference::item),
                    issued.changes().stream())
                .toList());
    boolean replacesCa =
        issued.lacksCa()
            && cluster
                .started()
                .filter(PlannedUsers::isSecured)
                .map(IssueCredentials::signingCa)
                .equals(Optional.of(signingCa(cluster.plan())));
    return replacesCa ? work.withRisk(Kind.CREDENTIALS, RiskCode.NEW_CA) : work;
  }

  private static Optional<Integer> signingCa(ClusterPlan plan) {
    return plan.spec().security().map(SecuritySpec::caGeneration);
  }

  @Override
  public void require(ClusterInspection cluster) {
    TargetContext target = cluster.context().target();
    SaslPasswords.of(target.client(), cluster.plan()).ifPresent(SaslPasswords::require);
    if (lacksIssuer(cluster.plan())
        && cluster.deployed().filter(IssueCredentials::lacksIssuer).isEmpty()) {
      throw ServiceAccountTokens.unreadableIssuer();
    }
    SecurityPlan.of(cluster.plan())
        .ifPresent(security ->
            new CredentialSources(target.writer(), security)
                .requirePossible(
                    cluster.difference().observed(), cluster.deployed().map(ClusterPlan::spec)));
  }

  /** Checks whether brokers accept the tokens of ServiceAccounts without knowing their issuer. */
  private static boolean lacksIssuer(ClusterPlan plan) {
    return SecurityPlan.of(plan)
            .filter(security -> security.accepts(Authentication.SERVICE_ACCOUNT_TOKEN))
            .isPresent()
        && plan.brokers().get(0).config().value(ProviderTokens.ISSUER).isEmpty();
  }

  @Override
  public void run(Rollout rollout) {
    rollout
        .storedPlan()
        .ifPresent(
            stored -> RemovedUsers.record(rollout.context().target(), stored, rollout.plan()));
    rollout.apply(Kind.CREDENTIALS);
    rollout.security().ifPresent(security -> rollout.setFormerCredentials(security.issue()));
  }
}
