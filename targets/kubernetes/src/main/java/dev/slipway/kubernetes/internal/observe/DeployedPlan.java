package dev.slipway.kubernetes.internal.observe;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.render.OwnerObject;
import dev.slipway.kubernetes.render.SecretSource;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.Optional;
import java.util.function.Function;

/** The plan of the last deployment, as the cluster stores it. */
public final class DeployedPlan {
  private DeployedPlan() {}

  /**
   * Returns the plan with masked secrets. It is empty if nothing was deployed, or if the stored
   * specification can't be read.
   *
   * @param facts provides the facts for a new plan, if none was stored
   */
  public static Optional<ClusterPlan> of(
      String cluster,
      ExistingObjects observed,
      ProviderSource providers,
      Function<ClusterSpec, KubernetesFacts> facts) {
    return DeployedSpec.owner(cluster, observed.all(ConfigMap.class))
        .flatMap(
            owner ->
                DeployedSpec.of(cluster, observed, providers)
                    .map(spec -> of(owner, spec, providers, SecretSource.none(), facts)));
  }

  /**
   * Returns the plan that belongs to a specification read from the same object.
   *
   * @param facts provides the facts for a new plan, if none was stored
   */
  public static ClusterPlan of(
      ConfigMap owner,
      ClusterSpec spec,
      ProviderSource providers,
      SecretSource secrets,
      Function<ClusterSpec, KubernetesFacts> facts) {
    // Objects that were exported before their Services had ports contain an incomplete plan.
    return OwnerObject.plan(owner, spec, providers.json(), secrets)
        .filter(ClusterPlan::complete)
        .orElseGet(() -> Planner.adopt(spec, facts.apply(spec)));
  }
}
