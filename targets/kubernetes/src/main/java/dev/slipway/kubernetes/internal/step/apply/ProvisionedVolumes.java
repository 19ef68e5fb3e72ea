package dev.slipway.kubernetes.internal.step.apply;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.time.Instant;

/**
 * Tells the volume that a provisioner has created for a claim from one that may have other data.
 */
public final class ProvisionedVolumes {
  private static final String PROVISIONER = "pv.kubernetes.io/provisioned-by";

  private ProvisionedVolumes() {}

  /** Checks whether a volume was created for a claim. A claim can also bind to an older one. */
  public static boolean wasCreatedFor(PersistentVolumeClaim claim, PersistentVolume volume) {
    ObjectReference bound = volume.getSpec().getClaimRef();
    return volume.getMetadata().getAnnotations().containsKey(PROVISIONER)
        && bound != null
        && claim.getMetadata().getUid().equals(bound.getUid())
        && !created(volume).isBefore(created(claim));
  }

  private static Instant created(HasMetadata object) {
    return Instant.parse(object.getMetadata().getCreationTimestamp());
  }
}
