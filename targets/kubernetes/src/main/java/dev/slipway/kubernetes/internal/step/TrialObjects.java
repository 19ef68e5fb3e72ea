package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.step.apply.ClaimTemplates;
import dev.slipway.kubernetes.internal.step.apply.VolumeMove;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The claim and the pods that try a new volume for a node. They have no label that a selector of
 * the cluster matches.
 *
 * @param nonMesh the labels and annotations of a pod outside the mesh
 * @param owner the object with which Kubernetes deletes them, if a killed call has left them
 * @param id the end of their name, since those of an earlier trial may not be gone yet
 */
record TrialObjects(
    String cluster,
    VolumeMove move,
    ObjectMeta nonMesh,
    Optional<HasMetadata> owner,
    TrialPlacement placement,
    String id) {

  /** The label whose value is the name of the cluster. */
  static final String LABEL = "slipway.dev/volume-trial";

  static final String CONTAINER = "trial";

  static boolean isOne(String cluster, HasMetadata object) {
    return cluster.equals(object.getMetadata().getLabels().get(LABEL));
  }

  /**
   * Returns the claim.
   *
   * @param stays whether the node stays on its Kubernetes node
   */
  PersistentVolumeClaim claim(boolean stays) {
    PersistentVolumeClaim template =
        stays
            ? ClaimTemplates.forNode(move.template(), placement.present().getSpec().getNodeName())
            : move.template();
    // A provisioner may read the user's annotations.
    Map<String, String> annotations = new TreeMap<>(template.getMetadata().getAnnotations());
    annotations.keySet().removeIf(key -> key.startsWith("slipway.dev/"));
    return new PersistentVolumeClaimBuilder()
        .withMetadata(metadata(id).edit().withAnnotations(annotations).build())
        .withSpec(template.getSpec())
        .build();
  }

  /**
   * Returns a pod without a volume, which shows whether the node may stay on its Kubernetes node.
   * It requests the resources that the node's next pod adds.
   */
  Pod probe() {
    ContainerBuilder container = container("true");
    ResourceRequirements resources = container.buildResources();
    placement
        .addedRequests()
        .forEach((resource, added) -> {
          resources.getRequests().merge(resource, added, TrialObjects::max);
          resources.getLimits().merge(resource, added, TrialObjects::max);
        });
    return pod(
            metadata(id + "-probe"),
            placement.besidePresentPod(label()),
            container.withResources(resources))
        .build();
  }

  private static Quantity max(Quantity one, Quantity other) {
    return one.compareTo(other) < 0 ? other : one;
  }

  /**
   * Returns the pod that writes a file and ends. On another Kubernetes node, it requests the
   * resources of the node, which has to follow its volume there.
   */
  Pod pod(PersistentVolumeClaim claim, boolean stays) {
    // An init container may be what makes the volume writable.
    ContainerBuilder container =
        container(planned().getInitContainers().isEmpty() ? "touch /new/trial" : "test -d /new")
            .addNewVolumeMount()
            .withName("new")
            .withMountPath("/new")
            .endVolumeMount();
    if (!stays) {
      container.withResources(planned().getContainers().get(0).getResources());
    }
    return pod(
            metadata(id),
            stays ? placement.onPresentNode() : placement.onAnyNode(label()),
            container)
        .editSpec()
        .addNewVolume()
        .withName("new")
        .withNewPersistentVolumeClaim(claim.getMetadata().getName(), false)
        .endVolume()
        .endSpec()
        .build();
  }

  /** Returns a short name of the pods, since their own may be too long for a label. */
  private String label() {
    return "trial-" + id;
  }

  private PodSpec planned() {
    return move.placement().pod();
  }

  private ContainerBuilder container(String command) {
    Container server = planned().getContainers().get(0);
    return new ContainerBuilder()
        .withName(CONTAINER)
        .withImage(server.getImage())
        .withImagePullPolicy(server.getImagePullPolicy())
        .withCommand("bash", "-c", command)
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .withNewResources()
        .addToRequests("cpu", new Quantity("10m"))
        .addToRequests("memory", new Quantity("64Mi"))
        .addToLimits("cpu", new Quantity("1"))
        .addToLimits("memory", new Quantity("64Mi"))
        .endResources()
        .withSecurityContext(server.getSecurityContext());
  }

  private PodBuilder pod(ObjectMeta metadata, PodSpec placed, ContainerBuilder container) {
    return new PodBuilder()
        .withMetadata(metadata.edit().addToLabels(TrialPlacement.POD_NAME, label()).build())
        .withNewSpecLike(placed)
        .withServiceAccountName(planned().getServiceAccountName())
        .withAutomountServiceAccountToken(false)
        .withEnableServiceLinks(false)
        .withRestartPolicy("Never")
        .withTerminationGracePeriodSeconds(0L)
        .withSecurityContext(planned().getSecurityContext())
        .withImagePullSecrets(planned().getImagePullSecrets())
        .withContainers(container.build())
        .endSpec();
  }

  private ObjectMeta metadata(String end) {
    ObjectMeta node = placement.present().getMetadata();
    return nonMesh
        .edit()
        .withNamespace(node.getNamespace())
        .withGenerateName(null)
        .withName(node.getName() + "-trial-" + end)
        .removeFromLabels(InternalLabels.STRANGER_TO)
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
