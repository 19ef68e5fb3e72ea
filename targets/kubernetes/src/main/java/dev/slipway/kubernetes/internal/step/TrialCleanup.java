package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.step.apply.ProvisionedVolumes;
import dev.slipway.kubernetes.internal.step.apply.VolumeMove;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Deletes the pods, claims and volumes of all trials of a cluster, also those that a killed call
 * has left. A disk may have the space for only one volume.
 */
record TrialCleanup(Rollout rollout) {

  private static final String DELETE = "Delete";

  /** The annotation of a claim whose provisioner is to create a volume. */
  private static final String REQUESTED = "volume.kubernetes.io/storage-provisioner";

  /** Returns the permissions for the volumes of trials, unless their class deletes them. */
  static List<RbacPermission> permissions(VolumeMove move) {
    return deletesVolumes(move) ? List.of() : ofVolumes("get", "list", "watch", "patch");
  }

  private static boolean deletesVolumes(VolumeMove move) {
    return move.classes()
        .ofNew(move.template())
        .filter(one -> DELETE.equals(one.getReclaimPolicy()))
        .isPresent();
  }

  private static List<RbacPermission> ofVolumes(String... verbs) {
    return Stream.of(verbs)
        .map(verb -> new RbacPermission(verb, "", "persistentvolumes", ""))
        .toList();
  }

  /** Runs work with trials, and leaves none of their objects if it fails. */
  void afterFailureOf(Runnable work) {
    try {
      work.run();
    } catch (ProvisioningException failure) {
      try {
        delete();
      } catch (ProvisioningException | KubernetesClientException e) {
        // The next deployment deletes them.
        failure.addSuppressed(e);
      }
      throw failure;
    }
  }

  /** Deletes the objects, and returns the name of one that isn't gone within the time limit. */
  Optional<String> deleteAndAwait() {
    return delete().stream().filter(object -> !awaitGone(object)).findFirst().map(Ownership::named);
  }

  /** Requests the deletions, and returns the claims and volumes that will be gone. */
  List<HasMetadata> delete() {
    list(Pod.class).forEach(this::delete);
    List<HasMetadata> deleted = new ArrayList<>();
    for (PersistentVolumeClaim claim : list(PersistentVolumeClaim.class)) {
      Optional<PersistentVolume> volume = volume(claim).filter(one -> endsWith(claim, one));
      delete(claim);
      deleted.add(claim);
      volume.ifPresent(deleted::add);
    }
    return deleted;
  }

  private void delete(HasMetadata object) {
    if (!object.isMarkedForDeletion()) {
      rollout.context().writer().delete(object);
    }
  }

  private <T extends HasMetadata> List<T> list(Class<T> kind) {
    return PodNames.namespaces(rollout.plan()).stream()
        .flatMap(namespace ->
            client()
                .resources(kind)
                .inNamespace(namespace)
                .withLabel(TrialObjects.LABEL, rollout.plan().name())
                .list()
                .getItems()
                .stream())
        .toList();
  }

  private Optional<PersistentVolume> volume(PersistentVolumeClaim claim) {
    String name = claim.getSpec().getVolumeName();
    if (name == null) {
      if (claim.getMetadata().getAnnotations().containsKey(REQUESTED) && mayRetain()) {
        warn(
            Ownership.named(claim)
                + " of a trial is deleted before it has a volume. If its provisioner still creates one and retains it, delete that PersistentVolume and its disk");
      }
      return Optional.empty();
    }
    if (!ofVolumes("get", "list", "watch").stream().allMatch(one -> one.isGrantedTo(client()))) {
      warn(
          "the move doesn't wait for the deletion of PersistentVolume "
              + name
              + " of its trial, since the account may not get, list and watch persistentvolumes");
      return Optional.empty();
    }
    return Optional.ofNullable(client().persistentVolumes().withName(name).get());
  }

  private boolean mayRetain() {
    return !rollout.difference().volumeMoves().all().stream()
        .allMatch(TrialCleanup::deletesVolumes);
  }

  /** Makes Kubernetes delete a volume with its claim, and returns false if the volume stays. */
  private boolean endsWith(PersistentVolumeClaim claim, PersistentVolume volume) {
    if (DELETE.equals(volume.getSpec().getPersistentVolumeReclaimPolicy())) {
      return true;
    }
    if (ProvisionedVolumes.wasCreatedFor(claim, volume)
        && ofVolumes("patch").get(0).isGrantedTo(client())) {
      rollout.context().writer().deleteWithClaim(volume, claim);
      return true;
    }
    warn(
        "a trial has used "
            + Ownership.named(volume)
            + ", which stays. It wasn't created for the trial, or the account may not patch it");
    return false;
  }

  private boolean awaitGone(HasMetadata object) {
    try {
      client()
          .resource(object)
          .waitUntilCondition(
              now -> !NodeMove.isSame(object, now),
              rollout.context().tracker().deadline().leftMillis(),
              TimeUnit.MILLISECONDS);
      return true;
    } catch (KubernetesClientTimeoutException e) {
      return false;
    }
  }

  private void warn(String message) {
    rollout.context().tracker().warn("volumes", message);
  }

  private KubernetesClient client() {
    return rollout.context().client();
  }
}
