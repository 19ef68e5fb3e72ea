package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.internal.apply.ClaimTemplates;
import dev.slipway.kubernetes.internal.apply.VolumeMove;
import dev.slipway.kubernetes.manifest.Labels;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The claim and the pod that try a new volume for a node. They have no label that a selector of the
 * cluster matches.
 *
 * @param nonMesh the labels and annotations of a pod outside the mesh
 * @param owner the object with which Kubernetes deletes them, if a killed call has left them
 * @param pod the running pod of the node
 * @param id the end of their name, since those of an earlier trial may not be gone yet
 */
record TrialObjects(
    String cluster,
    VolumeMove move,
    ObjectMeta nonMesh,
    Optional<HasMetadata> owner,
    Pod pod,
    String id) {

  /** The label whose value is the name of the cluster. */
  static final String LABEL = "slipway.dev/volume-trial";

  static final String CONTAINER = "trial";

  static boolean isOne(String cluster, HasMetadata object) {
    return cluster.equals(object.getMetadata().getLabels().get(LABEL));
  }

  PersistentVolumeClaim claim() {
    PersistentVolumeClaim template =
        ClaimTemplates.forNode(move.template(), pod.getSpec().getNodeName());
    // A provisioner may read the user's annotations.
    Map<String, String> annotations = new TreeMap<>(template.getMetadata().getAnnotations());
    annotations.keySet().removeIf(key -> key.startsWith("slipway.dev/"));
    return new PersistentVolumeClaimBuilder()
        .withMetadata(metadata().edit().withAnnotations(annotations).build())
        .withSpec(template.getSpec())
        .build();
  }

  /**
   * Returns the pod, which writes a file and ends.
   *
   * @param measured a claim whose used KiB become the termination message
   */
  Pod pod(PersistentVolumeClaim claim, Optional<PersistentVolumeClaim> measured) {
    var node = move.set().getSpec().getTemplate().getSpec();
    Container server = node.getContainers().get(0);
    ContainerBuilder container =
        new ContainerBuilder()
            .withName(CONTAINER)
            .withImage(server.getImage())
            .withImagePullPolicy(server.getImagePullPolicy())
            .withCommand(
                "bash",
                "-c",
                // An init container may be what makes the volume writable.
                (node.getInitContainers().isEmpty() ? "touch /new/trial" : "test -d /new")
                    + (measured.isPresent()
                        ? " && du -sk /old 2>/dev/null | cut -f1 >/dev/termination-log"
                        : ""))
            .withTerminationMessagePolicy("FallbackToLogsOnError")
            .withNewResources()
            .addToRequests("cpu", new Quantity("10m"))
            .addToRequests("memory", new Quantity("64Mi"))
            .addToLimits("cpu", new Quantity("1"))
            .addToLimits("memory", new Quantity("64Mi"))
            .endResources()
            .withSecurityContext(server.getSecurityContext());
    List<Volume> volumes = new ArrayList<>();
    mount("new", claim, false, container, volumes);
    measured.ifPresent(old -> mount("old", old, true, container, volumes));
    return new PodBuilder()
        .withMetadata(metadata())
        .withNewSpec()
        .withServiceAccountName(node.getServiceAccountName())
        .withAutomountServiceAccountToken(false)
        .withEnableServiceLinks(false)
        .withRestartPolicy("Never")
        .withTerminationGracePeriodSeconds(0L)
        .withSecurityContext(node.getSecurityContext())
        .withImagePullSecrets(node.getImagePullSecrets())
        .withTolerations(node.getTolerations())
        .withAffinity(onSameNode())
        .withContainers(container.build())
        .withVolumes(volumes)
        .endSpec()
        .build();
  }

  private static void mount(
      String name,
      PersistentVolumeClaim claim,
      boolean isReadOnly,
      ContainerBuilder container,
      List<Volume> volumes) {
    container
        .addNewVolumeMount()
        .withName(name)
        .withMountPath("/" + name)
        .withReadOnly(isReadOnly)
        .endVolumeMount();
    // A volume that is attached for writing can't also be attached for reading.
    volumes.add(
        new VolumeBuilder()
            .withName(name)
            .withNewPersistentVolumeClaim(claim.getMetadata().getName(), false)
            .build());
  }

  /** Leaves the pod to the scheduler, which checks that the node can reach the volume. */
  private Affinity onSameNode() {
    return new AffinityBuilder()
        .withNewNodeAffinity()
        .withNewRequiredDuringSchedulingIgnoredDuringExecution()
        .addNewNodeSelectorTerm()
        .addNewMatchField()
        .withKey("metadata.name")
        .withOperator("In")
        .withValues(pod.getSpec().getNodeName())
        .endMatchField()
        .endNodeSelectorTerm()
        .endRequiredDuringSchedulingIgnoredDuringExecution()
        .endNodeAffinity()
        .build();
  }

  private ObjectMeta metadata() {
    return nonMesh
        .edit()
        .withNamespace(pod.getMetadata().getNamespace())
        .withGenerateName(null)
        .withName(pod.getMetadata().getName() + "-trial-" + id)
        .removeFromLabels(Labels.STRANGER_TO)
        .addToLabels(LABEL, cluster)
        .withOwnerReferences(
            owner.stream()
                .map(one ->
                    new OwnerReferenceBuilder()
                        .withApiVersion(one.getApiVersion())
                        .withKind(one.getKind())
                        .withName(one.getMetadata().getName())
                        .withUid(one.getMetadata().getUid())
                        .build())
                .toList())
        .build();
  }
}
