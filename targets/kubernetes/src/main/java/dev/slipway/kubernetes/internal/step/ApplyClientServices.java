package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.advice.Options;
import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;

/** Applies Services in the namespaces of clients, which give the brokers DNS names there. */
final class ApplyClientServices implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.ALIASES;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return DeploymentSteps.objects(Kind.ALIASES, difference);
  }

  /** Refuses missing namespaces of clients, since Slipway doesn't create them. */
  @Override
  public List<Refusal> refusals(ClusterInspection cluster) {
    Map<HasMetadata, String> without =
        cluster.context().applier().withoutNamespace(cluster.difference().objects().keySet());
    return Refusal.of(
        Refusal.items(ChangeReason.DESCRIBED, without),
        () ->
            Findings.requireNone(
                FailureCode.NOT_FOUND,
                "Cluster '"
                    + cluster.plan().name()
                    + "': the namespace for external names is missing",
                without.values().stream().distinct().toList(),
                "create the namespace, or name another namespace in "
                    + Option.EXTERNAL_NAMES.with(Options.ANY)));
  }

  @Override
  public void run(Rollout rollout) {
    rollout.apply(Kind.ALIASES);
  }
}
