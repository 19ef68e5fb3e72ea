package dev.slipway.kubernetes.internal.step.apply;

import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.step.planning.ClusterMetadata;
import dev.slipway.kubernetes.internal.step.planning.InitialMetadata;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/**
 * The changes of the cluster's labels and annotations on existing pods of nodes and on claims.
 * Kubernetes copies them from a template only into new pods, and claim templates can't change.
 */
public final class MetadataPatches {
  private final List<MetadataPatch> patches;
  private final List<RbacPermission> denied;

  private MetadataPatches(List<MetadataPatch> patches, List<RbacPermission> denied) {
    this.patches = patches;
    this.denied = denied;
  }

  public static MetadataPatches none() {
    return new MetadataPatches(List.of(), List.of());
  }

  /**
   * Compares the pods and claims with the plan. Patches that the account may not send are left out.
   *
   * @param restarting the names of the pods that are replaced anyway
   */
  public static MetadataPatches of(
      RenderedPlan rendered,
      ExistingObjects observed,
      Collection<String> restarting,
      KubernetesClient client) {
    ClusterMetadata cluster = ClusterMetadata.of(rendered.plan().spec());
    ClusterMetadata initial = InitialMetadata.of(rendered);
    List<MetadataPatch> patches = new ArrayList<>();
    for (WorkloadPlan nodes : rendered.plan().workloads()) {
      ObjectMeta template =
          rendered.set(nodes.role()).orElseThrow().getSpec().getTemplate().getMetadata();
      List<String> names = PodNames.nodes(rendered.plan(), nodes.role());
      observed
          .all(Pod.class)
          .filter(pod -> names.contains(pod.getMetadata().getName()))
          .forEach(pod -> patches.add(MetadataPatch.ofPod(pod, template, cluster, initial)));
    }
    for (StatefulSet set : rendered.objects(StatefulSet.class).toList()) {
      for (PersistentVolumeClaim template : VolumeExpansion.templates(set.getSpec())) {
        observed
            .all(PersistentVolumeClaim.class)
            .filter(claim -> VolumeExpansion.ordinal(set, template, claim).isPresent())
            .forEach(claim ->
                patches.add(MetadataPatch.ofClaim(claim, template.getMetadata(), cluster)));
      }
    }
    patches.removeIf(patch -> patch.isEmpty() || patch.object().isMarkedForDeletion());
    List<RbacPermission> denied =
        patches.stream()
            .map(MetadataPatch::permission)
            .distinct()
            .filter(needed ->
                ClusterMetadata.isPatchDenied(client, needed.resource(), needed.namespace()))
            .toList();
    patches.removeIf(patch ->
        denied.contains(patch.permission())
            || (patch.object() instanceof Pod pod
                && restarting.contains(pod.getMetadata().getName())));
    return new MetadataPatches(patches, denied);
  }

  /** Returns one change for each pod and claim. */
  public List<ChangeItem> changes() {
    return patches.stream().map(MetadataPatch::change).toList();
  }

  /** Returns the permissions for lack of which patches are left out. */
  public List<RbacPermission> denied() {
    return denied;
  }

  /** Throws if the API server would refuse a patch. Nothing is changed. */
  public void dryRun(KubernetesWriter writer, RequestExecutor requests) {
    run(writer.dryRun(), requests);
  }

  /** Patches the pods and claims. */
  public void run(KubernetesWriter writer, RequestExecutor requests) {
    requests.atOnce(
        patches.stream().<Supplier<Boolean>>map(patch -> () -> patch.send(writer)).toList());
  }
}
