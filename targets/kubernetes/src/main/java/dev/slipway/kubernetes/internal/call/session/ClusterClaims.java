package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells the claims of a cluster's pods from clones and restored snapshots with the same labels. */
public final class ClusterClaims {
  private ClusterClaims() {}

  /**
   * Checks whether a claim with the label of a cluster has the name that a StatefulSet of its nodes
   * or its monitoring gives it.
   */
  public static boolean isOfNodes(ClusterSpec spec, PersistentVolumeClaim claim) {
    String name = claim.getMetadata().getName();
    boolean isCloned = claim.getSpec() != null && claim.getSpec().getDataSource() != null;
    return name.matches(".+-\\d{1,4}")
        && (!isCloned
            || Stream.of(NodeRole.values())
                .anyMatch(role ->
                    name.matches(
                        Pattern.quote(PodNames.DATA_CLAIM + NodeLayout.of(spec, role).statefulSet())
                            + "-\\d+")));
  }

  /** Checks whether an object is the claim of a controller of a migration to KRaft. */
  public static boolean isOfControllers(ClusterSpec spec, HasMetadata object) {
    return object instanceof PersistentVolumeClaim claim
        && isOfNodes(spec, claim)
        && spec.migration().isPresent()
        && NodeLayout.of(spec, NodeRole.CONTROLLER).isIn(claim.getMetadata().getLabels());
  }
}
