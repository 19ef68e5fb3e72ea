package dev.slipway.kubernetes.internal.call.observe;

import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.render.SecretSource;
import java.util.Optional;

/** Completes the stored state of a cluster with its secrets, and with the facts for its plan. */
public final class StateReader {
  private final TargetContext target;
  private final SpecJson json;
  private final SecretSource secrets;

  public StateReader(TargetContext target) {
    this.target = target;
    this.json = target.providers().json();
    this.secrets = new ClusterSecrets(target.client());
  }

  /** Reads the plan of the context's cluster, which has to exist. */
  public ClusterPlan plan() {
    return plan(target.cluster().state(target.client()).orElseThrow(target.cluster()::notFound));
  }

  /** Reads the specification of a cluster; empty if it has none. */
  public Optional<ClusterSpec> spec(ClusterRef cluster) {
    return cluster.state(target.client()).flatMap(this::findSpec);
  }

  /**
   * Returns the specification with the secrets that the account may read; empty if there is none.
   */
  public Optional<ClusterSpec> findSpec(ClusterState state) {
    return state.spec(json, secrets);
  }

  /** Returns the specification with the secrets that the account may read. */
  public ClusterSpec spec(ClusterState state) {
    return findSpec(state).orElseThrow(target.cluster()::notFound);
  }

  public ClusterPlan plan(ClusterState state) {
    return plan(state, spec(state));
  }

  /** Returns the plan for the specification that this reader has returned for a state. */
  public ClusterPlan plan(ClusterState state, ClusterSpec spec) {
    return state.plan(spec, json, secrets, new FactsReader(target)::readDeployed);
  }

  /** Returns the plan with masked secrets; empty if the specification is missing or malformed. */
  public Optional<ClusterPlan> maskedPlan(Optional<ClusterState> stored) {
    return stored.flatMap(state ->
        state
            .maskedSpec(json)
            .map(spec ->
                state.plan(
                    spec, json, SecretSource.none(), new FactsReader(target)::readDeployed)));
  }
}
