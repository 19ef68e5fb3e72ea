package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.strimzi.internal.resource.Kind;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;

/** Decides what the deletion of a cluster may remove. */
record DeletionRules(ClusterPlan plan, boolean withVolumes) {
  /** Checks whether something of Slipway is left, and no cluster of another owner has the name. */
  boolean hasResources(Observed observed, boolean hasState) {
    return (hasState || !claims(observed).isEmpty())
        && observed.kafka().stream().allMatch(kafka -> kafka.isManagedFor(plan.name()));
  }

  /** Returns the claims to delete. */
  List<PersistentVolumeClaim> claims(Observed observed) {
    return withVolumes ? observed.claimsOf(plan) : List.of();
  }

  Acceptance acceptance() {
    return Acceptance.deleting(object -> withVolumes || !(object instanceof PersistentVolumeClaim));
  }

  void requireOwnPools(Observed observed) {
    Findings.requireNone(
        FailureCode.NOT_OWNED,
        observed.names().context()
            + "The cluster can't be deleted, since it has node pools that Slipway didn't create",
        observed.of(Kind.POOL).stream().filter(pool -> !pool.isManagedFor(plan.name())).toList(),
        "if you can afford to lose the data of their nodes, delete these pools first");
  }
}
