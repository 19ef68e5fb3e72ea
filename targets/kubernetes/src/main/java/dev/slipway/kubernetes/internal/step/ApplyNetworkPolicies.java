package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes the NetworkPolicies admit the planned connections before a pod changes. Running pods still
 * use their former ports, so nothing is denied until {@link #finish}.
 */
final class ApplyNetworkPolicies implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.NETWORK_POLICIES;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return DeploymentSteps.objects(Kind.NETWORK_POLICIES, difference);
  }

  @Override
  public void run(Rollout rollout) {
    Difference difference = rollout.difference();

    if (rollout.plan().spec().networkPolicies().isEmpty()) {
      // Policies that are no longer specified would deny new ports.
      difference.leftovers().stream()
          .filter(object -> object.getKind().equals(HasMetadata.getKind(NetworkPolicy.class)))
          .forEach(rollout.context().writer()::delete);
    }
    rollout
        .context()
        .applier()
        .apply(
            difference.of(Kind.NETWORK_POLICIES).stream()
                .map(NetworkPolicy.class::cast)
                .flatMap(wanted ->
                    temporaryPolicy(
                        wanted,
                        rollout.context().client().resource(wanted).get(),
                        difference.observed())
                        .stream())
                .toList());
  }

  /** Applies the planned policies, when no pod and no client uses a former port anymore. */
  static void finish(Rollout rollout) {
    rollout.apply(Kind.NETWORK_POLICIES);
  }

  /** Returns the policy for the time of the deployment; empty if running pods have none so far. */
  private static Optional<HasMetadata> temporaryPolicy(
      NetworkPolicy wanted, @Nullable NetworkPolicy existing, ExistingObjects observed) {
    if (existing == null) {
      return observed.all(Pod.class).anyMatch(pod -> selects(wanted, pod))
          ? Optional.empty()
          : Optional.of(wanted);
    }
    Set<NetworkPolicyIngressRule> rules = new LinkedHashSet<>(wanted.getSpec().getIngress());
    if (!rules.addAll(existing.getSpec().getIngress())) {
      return Optional.of(wanted);
    }
    return Optional.of(
        new NetworkPolicyBuilder(wanted)
            .editMetadata()
            // The changed annotation makes the next deployment apply the planned policy.
            .addToAnnotations(Ownership.APPLIED, "with former rules")
            .endMetadata()
            .editSpec()
            .withIngress(List.copyOf(rules))
            .endSpec()
            .build());
  }

  private static boolean selects(NetworkPolicy policy, Pod pod) {
    return pod.getMetadata().getNamespace().equals(policy.getMetadata().getNamespace())
        && pod.getMetadata()
            .getLabels()
            .entrySet()
            .containsAll(policy.getSpec().getPodSelector().getMatchLabels().entrySet());
  }
}
