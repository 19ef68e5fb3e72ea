package dev.slipway.it.simulation;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.util.List;
import java.util.Optional;

/**
 * The invariant that an empty diff means no work: a deployment then writes only the Lease and its
 * notes. Each simulation checks it at its end, and a walk also between its steps.
 */
final class NoWork {
  private NoWork() {}

  /** Checks whether a diff lists nothing, and has compared everything. */
  static boolean isEmpty(Changes diff) {
    return diff.isEmpty() && diff.summary().notCompared().isEmpty();
  }

  /** Deploys the stored specification if its diff is empty, and no other caller has the Lease. */
  static void check(Simulation simulation) {
    Lease lease = simulation.lease().get();
    if (lease != null && lease.getSpec().getHolderIdentity() != null) {
      return;
    }
    simulation.settle();
    Caller caller = new Caller(simulation);
    KubernetesTarget target = caller.target.holdBeforeFinalizing();
    ClusterSpec stored;
    Changes diff;
    try {
      Optional<ClusterSpec> spec =
          new StateReader(TargetContext.of(caller.options))
              .spec(new ClusterRef(Layout.CLUSTER, simulation.namespace));
      if (spec.isEmpty()) {
        return;
      }
      stored = spec.get();
      diff = target.diff(stored);
    } catch (ProvisioningException refused) {
      return;
    }
    if (isEmpty(diff)) {
      Announcements none = Announcements.of(diff, simulation, List.of());
      try {
        target.deploy(stored).close();
      } catch (ProvisioningException e) {
        simulation.require(false, "a deployment fails after an empty diff: " + e);
      }
      none.check(simulation, caller.parts);
    }
  }
}
