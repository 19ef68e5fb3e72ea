package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.model.StorageSpec;
import dev.slipway.kubernetes.internal.render.image.Workload;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.spi.Decoration;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.Map;
import java.util.TreeMap;

/** Renders the StatefulSet of one kind of node. */
final class StatefulSetObjects {
  private StatefulSetObjects() {}

  /**
   * Renders the StatefulSet. All pods start at once, since a quorum needs several. Kubernetes
   * restarts none of them after a change: Slipway does, after it has checked the quorum and the
   * replicas.
   */
  static HasMetadata render(Workload workload, RenderContext context) {
    StatefulSetBuilder set =
        new StatefulSetBuilder()
            .withMetadata(context.metadata(workload.role(), workload.name()))
            .withNewSpec()
            .withServiceName(workload.plan().headlessService())
            .withReplicas(workload.plan().replicas())
            .withPodManagementPolicy("Parallel")
            .withNewUpdateStrategy()
            .withType("OnDelete")
            .endUpdateStrategy()
            .withNewSelector()
            .withMatchLabels(context.selector(workload.role()))
            .endSelector()
            .withNewTemplate()
            .withMetadata(podMetadata(workload, context))
            .withSpec(pod(workload, context))
            .endTemplate()
            .withVolumeClaimTemplates(Volumes.claims(workload, context))
            .endSpec();
    if (workload.storage() instanceof StorageSpec.Persistent && context.version().atLeast(1, 27)) {
      set.editSpec()
          .withNewPersistentVolumeClaimRetentionPolicy()
          .withWhenDeleted("Retain")
          .withWhenScaled("Retain")
          .endPersistentVolumeClaimRetentionPolicy()
          .endSpec();
    }
    return set.build();
  }

  private static ObjectMeta podMetadata(Workload workload, RenderContext context) {
    Decoration decoration = workload.added().marks();
    Map<String, String> labels = new TreeMap<>(decoration.labels());
    labels.putAll(workload.pod().labels());
    labels.putAll(context.labels(workload.role()));
    Map<String, String> annotations = context.annotations();
    annotations.putAll(decoration.annotations());
    context.plan().mesh().ifPresent(mesh -> annotations.put(Labels.MESH, mesh.mesh().membership()));
    annotations.putAll(workload.pod().annotations());
    return new ObjectMetaBuilder().withLabels(labels).withAnnotations(annotations).build();
  }

  private static PodSpec pod(Workload workload, RenderContext context) {
    Placement placement = new Placement(workload, context);
    return new PodSpecBuilder()
        .withServiceAccountName(workload.plan().identity().name())
        .withAutomountServiceAccountToken(false)
        .withEnableServiceLinks(false)
        .withTerminationGracePeriodSeconds(NodeContainer.of(workload, context).graceSeconds())
        .withPriorityClassName(workload.pod().priorityClass().orElse(null))
        .withSecurityContext(security(workload))
        .withImagePullSecrets(
            workload.pod().imagePullSecrets().stream().map(LocalObjectReference::new).toList())
        .withNodeSelector(placement.machineLabels())
        .withAffinity(placement.affinity())
        .withTopologySpreadConstraints(placement.spread())
        .withTolerations(placement.tolerations())
        .withContainers(NodeContainer.of(workload, context).render())
        .withVolumes(Volumes.of(workload))
        .build();
  }

  /** Returns the security context of a node's pod, with the ids that the user has chosen. */
  static PodSecurityContext security(Workload workload) {
    PodSecurityContext security = security(workload.plan().uid(), workload.pod().withoutIds());
    workload
        .pod()
        .groupId()
        .ifPresent(id -> {
          security.setRunAsGroup((long) id);
          security.setFsGroup((long) id);
        });
    return security;
  }

  /**
   * Returns the pod settings that the restricted Pod Security Standard requires.
   *
   * @see <a
   *     href="https://kubernetes.io/docs/concepts/security/pod-security-standards/#restricted">Kubernetes:
   *     Pod Security Standards</a>
   */
  static PodSecurityContext security(int uid, boolean withoutIds) {
    Long id = withoutIds ? null : Long.valueOf(uid);
    return new PodSecurityContextBuilder()
        .withRunAsNonRoot(true)
        .withRunAsUser(id)
        .withFsGroup(id)
        .withFsGroupChangePolicy("OnRootMismatch")
        .withNewSeccompProfile()
        .withType("RuntimeDefault")
        .endSeccompProfile()
        .build();
  }
}
