package dev.slipway.it.simulation;

import io.fabric8.kubernetes.api.model.BindingBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The model of the pods, claims and volumes with which a move tries new volumes. */
final class TrialModel {

  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private final KubernetesClient client;
  private final SchedulerModel scheduler;
  private final Map<String, HasMetadata> pending = new TreeMap<>();

  /** The reason for which each trial fails; empty if all succeed. */
  String failure = "";

  /** The reclaim policy of the PersistentVolumes; empty if the model has none. */
  String reclaimPolicy = "";

  boolean deletesVolumes = true;

  /** True if the claims bind to volumes that an administrator has created. */
  boolean bindsStaticVolumes;

  /** The names of the existing PersistentVolumes. */
  final Set<String> volumes = new TreeSet<>();

  /** The names of the claims that the pods have mounted. */
  final List<String> mounted = new ArrayList<>();

  TrialModel(KubernetesClient client, SchedulerModel scheduler) {
    this.client = client;
    this.scheduler = scheduler;
  }

  /** Takes the objects of trials out of those of the nodes. */
  void takeFrom(Map<String, ? extends HasMetadata> objects) {
    for (HasMetadata object : List.copyOf(objects.values())) {
      if (object.getMetadata().getLabels().containsKey("slipway.dev/volume-trial")) {
        objects.remove(object.getMetadata().getName());
        pending.put(object.getKind() + object.getMetadata().getName(), object);
      }
    }
  }

  /** Ends new pods, releases deleted claims, and returns whether there was any object. */
  boolean step() {
    boolean changes = !pending.isEmpty();
    for (HasMetadata known : pending.values()) {
      HasMetadata object = client.resource(known).get();
      if (object instanceof Pod pod && pod.getStatus().getContainerStatuses().isEmpty()) {
        schedule(pod);
      } else if (object != null && object.isMarkedForDeletion()) {
        client.resource(object).patch(MERGE, "{\"metadata\":{\"finalizers\":null}}");
        if (object instanceof PersistentVolumeClaim claim) {
          release(claim);
        }
      }
    }
    pending.clear();
    return changes;
  }

  private void schedule(Pod pod) {
    List<PersistentVolumeClaim> claims =
        pod.getSpec().getVolumes().stream()
            .filter(volume -> volume.getPersistentVolumeClaim() != null)
            .map(volume ->
                client
                    .persistentVolumeClaims()
                    .inNamespace(pod.getMetadata().getNamespace())
                    .withName(volume.getPersistentVolumeClaim().getClaimName())
                    .require())
            .toList();
    // Of the pod affinity, the model knows only that of a probe to the pod of its node.
    Optional<String> present =
        Optional.of(pod).filter(any -> claims.isEmpty()).map(this::nodeOfTriedPod);
    Optional<String> node =
        scheduler
            .place(
                pod.getSpec(),
                present.map(name -> Integer.parseInt(name.substring(4)) - 1).orElse(0),
                claims)
            .filter(chosen -> present.orElse(chosen).equals(chosen));
    if (node.isEmpty()) {
      report(
          pod,
          """
          "conditions":[{"type":"PodScheduled","status":"False","reason":"Unschedulable","message":"no node fits"}]\
          """);
      return;
    }
    client
        .bindings()
        .resource(
            new BindingBuilder()
                .withNewMetadata()
                .withName(pod.getMetadata().getName())
                .withNamespace(pod.getMetadata().getNamespace())
                .endMetadata()
                .withNewTarget()
                .withName(node.get())
                .endTarget()
                .build())
        .create();
    for (PersistentVolumeClaim claim : claims) {
      mounted.add(claim.getMetadata().getName());
      if (!reclaimPolicy.isEmpty()) {
        provision(claim);
      }
    }
    // The caller may delete a pod without a volume as soon as it is scheduled.
    if (!claims.isEmpty()) {
      report(
          pod,
          """
          "containerStatuses":[{"name":"trial","ready":false,"restartCount":0,"image":"","imageID":"",
          "state":{"terminated":{"exitCode":%d,"message":"%s"}}}]\
          """
              .formatted(failure.isEmpty() ? 0 : 1, failure));
    }
  }

  private String nodeOfTriedPod(Pod probe) {
    return client
        .pods()
        .inNamespace(probe.getMetadata().getNamespace())
        .withName(probe.getMetadata().getName().replaceFirst("-trial-.*", ""))
        .require()
        .getSpec()
        .getNodeName();
  }

  private void report(Pod pod, String status) {
    client
        .pods()
        .inNamespace(pod.getMetadata().getNamespace())
        .withName(pod.getMetadata().getName())
        .subresource("status")
        .patch(MERGE, "{\"status\":{" + status + "}}");
  }

  private void provision(PersistentVolumeClaim claim) {
    String name = "pvc-" + claim.getMetadata().getUid();
    client
        .resource(
            new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName(name)
                .withAnnotations(
                    bindsStaticVolumes
                        ? Map.of()
                        : Map.of("pv.kubernetes.io/provisioned-by", "example.com/model"))
                .endMetadata()
                .withNewSpec()
                .withAccessModes(claim.getSpec().getAccessModes())
                .withCapacity(claim.getSpec().getResources().getRequests())
                .withStorageClassName(claim.getSpec().getStorageClassName())
                .withPersistentVolumeReclaimPolicy(reclaimPolicy)
                .withNewHostPath("/" + name, null)
                .withNewClaimRef()
                .withNamespace(claim.getMetadata().getNamespace())
                .withName(claim.getMetadata().getName())
                .withUid(claim.getMetadata().getUid())
                .endClaimRef()
                .endSpec()
                .build())
        .create();
    volumes.add(name);
    client.resource(claim).patch(MERGE, "{\"spec\":{\"volumeName\":\"" + name + "\"}}");
  }

  private void release(PersistentVolumeClaim claim) {
    String name = claim.getSpec().getVolumeName();
    if (name == null || !volumes.contains(name) || !deletesVolumes) {
      return;
    }
    PersistentVolume volume = client.persistentVolumes().withName(name).require();
    if (volume.getSpec().getPersistentVolumeReclaimPolicy().equals("Delete")) {
      volumes.remove(name);
      client.resource(volume).patch(MERGE, "{\"metadata\":{\"finalizers\":null}}");
      client.resource(volume).delete();
    }
  }
}
