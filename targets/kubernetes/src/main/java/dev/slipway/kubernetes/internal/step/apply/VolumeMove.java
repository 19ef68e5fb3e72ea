package dev.slipway.kubernetes.internal.step.apply;

import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.observe.StorageClasses;
import dev.slipway.kubernetes.internal.call.state.VolumeGoal;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Map;

/**
 * The move of the nodes of one StatefulSet to other volumes.
 *
 * @param set the planned StatefulSet
 * @param claims the claims that are still to be replaced, by their nodes, in order
 * @param goal the record of this move in the state
 * @param isBegun whether the state has that record, so that an earlier call has had the consent
 */
public record VolumeMove(
    WorkloadPlan workload,
    StatefulSet set,
    Map<NodePlan, PersistentVolumeClaim> claims,
    StorageClasses classes,
    VolumeGoal goal,
    boolean isBegun) {

  /** Returns the template of the new claims. */
  public PersistentVolumeClaim template() {
    return VolumeExpansion.templates(set.getSpec()).get(0);
  }

  /** Returns the planned placement of the pods. */
  public PodPlacement placement() {
    return new PodPlacement(set.getSpec().getTemplate().getSpec());
  }

  /** Returns the size of the new volumes. */
  public long bytes() {
    return VolumeMoves.bytes(template());
  }

  /** Checks whether the new volume of a claim is smaller. */
  public boolean shrinks(PersistentVolumeClaim claim) {
    return VolumeExpansion.isLarger(claim, template());
  }

  /** Returns a text such as {@code 10Gi of class gp3}. */
  public static String storage(PersistentVolumeClaim claim) {
    String name = claim.getSpec().getStorageClassName();
    return claim.getSpec().getResources().getRequests().get("storage")
        + (name == null
            ? " of the default class"
            : name.isEmpty() ? " without a class" : " of class " + name);
  }
}
