package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.step.apply.VolumeExpansion;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Replaces crashed pods whose volumes are enlarged. Their back-off takes up to five minutes, and
 * some drivers expand a file system only for a new pod.
 */
final class FullVolumes {
  private final Rollout rollout;
  private final List<PersistentVolumeClaim> growing;

  FullVolumes(Rollout rollout) {
    this.rollout = rollout;
    this.growing = new ArrayList<>(rollout.difference().volumeExpansion().growing());
  }

  /** Replaces each such pod once, as soon as its volume is larger. */
  void poll(Map<String, Pod> pods) {
    KubernetesClient client = rollout.context().client();
    pods.forEach((name, pod) -> {
      if (PodHealth.backsOff(pod)
          && !pod.isMarkedForDeletion()
          && growing.removeIf(claim ->
              PodNames.isClaimOf(claim.getMetadata().getName(), name)
                  && VolumeExpansion.isLargerForNewPod(client.resource(claim).get()))) {

        rollout
            .context()
            .tracker()
            .report("restart", name + " restarts, since its volume is larger now");
        rollout.context().writer().delete(pod);
      }
    });
  }
}
