package dev.slipway.core.probe;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.loading.ProviderSearch;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.MissingProviderException;
import java.time.Duration;
import java.util.ServiceLoader;

/** Runs probes over a cluster; found by {@link ServiceLoader}. */
public interface Verifier {
  /**
   * Compares a running cluster with its plan.
   *
   * @param plan the expected state
   * @param access the addresses of the nodes
   * @param timeout the time limit for all probes together
   */
  @CheckReturnValue
  VerificationReport verify(ClusterPlan plan, Access access, Duration timeout);

  /**
   * Compares a running cluster with its plan within the default time limit of 30 seconds. Slipway's
   * verifier extends this limit while the machine is overloaded.
   */
  @CheckReturnValue
  default VerificationReport verify(ClusterPlan plan, Access access) {
    return verify(plan, access, Duration.ofSeconds(30));
  }

  /**
   * Returns the verifier from the class loader of Slipway, otherwise from the context class loader
   * of this thread.
   *
   * @throws MissingProviderException if there is none
   */
  static Verifier load() {
    return ProviderSearch.of(Verifier.class).first("verify()", "dev.slipway:slipway-verify");
  }
}
