package dev.slipway.kubernetes.internal.engine.node;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes a pod from the template of its StatefulSet, as Kubernetes does. A copy of a former pod
 * would have what admission webhooks have added to that one, such as a sidecar with its Secret.
 */
final class TemplatePod {

  private TemplatePod() {}

  /** Returns the pod of this name, without an owner. */
  static Pod of(StatefulSet set, String name) {
    Map<String, String> labels = new HashMap<>();
    labels.put("statefulset.kubernetes.io/pod-name", name);
    labels.put("apps.kubernetes.io/pod-index", name.substring(name.lastIndexOf('-') + 1));
    Optional.ofNullable(set.getStatus())
        .map(status -> status.getUpdateRevision())
        .ifPresent(revision -> labels.put("controller-revision-hash", revision));
    Map<String, Volume> volumes = new LinkedHashMap<>();
    for (PersistentVolumeClaim template : set.getSpec().getVolumeClaimTemplates()) {
      String volume = template.getMetadata().getName();
      volumes.put(
          volume,
          new VolumeBuilder()
              .withName(volume)
              .withNewPersistentVolumeClaim(volume + "-" + name, false)
              .build());
    }
    set.getSpec()
        .getTemplate()
        .getSpec()
        .getVolumes()
        .forEach(volume -> volumes.putIfAbsent(volume.getName(), volume));
    return new PodBuilder()
        .withNewMetadataLike(set.getSpec().getTemplate().getMetadata())
        .withNamespace(set.getMetadata().getNamespace())
        .withName(name)
        .addToLabels(labels)
        .endMetadata()
        .withNewSpecLike(set.getSpec().getTemplate().getSpec())
        .withHostname(name)
        .withSubdomain(set.getSpec().getServiceName())
        .withVolumes(List.copyOf(volumes.values()))
        .endSpec()
        .build();
  }
}
