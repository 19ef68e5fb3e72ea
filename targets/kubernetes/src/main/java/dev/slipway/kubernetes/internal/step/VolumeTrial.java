package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.internal.apply.VolumeMove;
import dev.slipway.kubernetes.internal.pods.PodHealth;
import dev.slipway.kubernetes.internal.preflight.VolumeMoveCheck;
import dev.slipway.kubernetes.internal.session.ApiServerError;
import dev.slipway.kubernetes.internal.session.PodNames;
import dev.slipway.kubernetes.internal.session.TargetContext;
import dev.slipway.kubernetes.internal.session.TransientErrors;
import dev.slipway.kubernetes.internal.write.KubernetesWriter;
import dev.slipway.kubernetes.render.StrangerPod;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows that a node can get a new volume where its pod runs. A claim can't be renamed, so the
 * volume of the trial is deleted again.
 */
final class VolumeTrial {

  private final Rollout rollout;
  private final VolumeMove move;
  private final Pod node;
  private final Optional<PersistentVolumeClaim> measured;
  private @Nullable PersistentVolumeClaim claim;
  private @Nullable Pod pod;

  /**
   * Creates the trial beside the pod of a node.
   *
   * @param measured a claim whose data is measured meanwhile
   */
  VolumeTrial(
      Rollout rollout, VolumeMove move, Pod node, Optional<PersistentVolumeClaim> measured) {
    this.rollout = rollout;
    this.move = move;
    this.node = node;
    this.measured = measured;
  }

  /** Checks whether the node still has the pod beside which this trial runs. */
  boolean isFor(Pod present) {
    return node.getMetadata().getUid().equals(present.getMetadata().getUid());
  }

  /** Creates the claim and the pod, unless they exist. */
  void begin() {
    KubernetesWriter writer = rollout.context().writer();
    TrialObjects objects = objects();
    PersistentVolumeClaim created = claim == null ? writer.create(objects.claim()) : claim;
    claim = created;
    pod = pod == null ? writer.create(objects.pod(created, measured)) : pod;
  }

  /**
   * Completes the trial.
   *
   * @return the bytes on the measured claim; 0 without one
   * @throws NotReadyException if the trial fails, or doesn't end within the time limit
   */
  long run() {
    rollout
        .context()
        .tracker()
        .report(
            "volumes",
            "trying "
                + VolumeMove.storage(move.template())
                + " for "
                + node.getMetadata().getName());
    try {
      if (pod == null) {
        begin();
      }
    } catch (KubernetesClientException e) {
      throw TransientErrors.isTransient(e) ? e : failure(ApiServerError.reason(e));
    }
    String message = await(Objects.requireNonNull(claim), Objects.requireNonNull(pod)).strip();
    warnIfRetained(Objects.requireNonNull(claim));
    if (measured.isPresent() && !message.matches("\\d{1,15}")) {
      throw failure("the size of its data can't be read");
    }
    deleteAll(rollout);
    return measured.isPresent() ? Long.parseLong(message) * 1024 : 0;
  }

  private TrialObjects objects() {
    TargetContext target = rollout.context().target();
    return new TrialObjects(
        rollout.plan().name(),
        move,
        StrangerPod.render(
                new RenderContext(rollout.plan(), target.version()), target.providers(), List.of())
            .getMetadata(),
        Optional.ofNullable(
            target
                .client()
                .services()
                .inNamespace(node.getMetadata().getNamespace())
                .withName(move.set().getSpec().getServiceName())
                .get()),
        node,
        UUID.randomUUID().toString().substring(0, 6));
  }

  /** Returns the termination message of a trial that succeeds. */
  private String await(PersistentVolumeClaim claim, Pod pod) {
    Resource<Pod> trial = rollout.context().client().resource(pod);
    Pod last;
    try {
      last =
          trial.waitUntilCondition(
              now ->
                  now == null
                      || end(now).isPresent()
                      || "Failed".equals(now.getStatus().getPhase()),
              rollout.context().tracker().deadline().leftMillis(),
              TimeUnit.MILLISECONDS);
    } catch (KubernetesClientTimeoutException e) {
      last = trial.get();
    }
    if (last == null) {
      throw failure("the pod of the trial was deleted");
    }
    Optional<ContainerStateTerminated> end = end(last);
    String message = end.map(ContainerStateTerminated::getMessage).orElse("");
    if (end.filter(one -> one.getExitCode() == 0).isEmpty()) {
      throw failure(
          Stream.of(
                  PodHealth.of(last).map(PodHealth::reason).stream(),
                  Stream.of(message.strip()),
                  whyUnbound(claim).stream(),
                  warnings(claim),
                  warnings(pod))
              .flatMap(texts -> texts)
              .filter(text -> !text.isEmpty())
              .distinct()
              .collect(Collectors.joining("; ")));
    }
    return message;
  }

  /** Names the provisioner of an unbound claim. One that doesn't run issues no warning. */
  private Optional<String> whyUnbound(PersistentVolumeClaim claim) {
    return Optional.ofNullable(rollout.context().client().resource(claim).get())
        .filter(now -> now.getSpec().getVolumeName() == null)
        .flatMap(now -> move.classes().ofNew(move.template()))
        .map(one -> "the provisioner " + one.getProvisioner() + " has created no volume");
  }

  private static Optional<ContainerStateTerminated> end(Pod pod) {
    return pod.getStatus().getContainerStatuses().stream()
        .filter(
            status -> status.getName().equals(TrialObjects.CONTAINER) && status.getState() != null)
        .flatMap(status -> Stream.ofNullable(status.getState().getTerminated()))
        .findFirst();
  }

  private Stream<String> warnings(HasMetadata object) {
    return rollout.pods().watch().warnings().stream()
        .filter(event ->
            event.getInvolvedObject() != null
                && object.getMetadata().getUid().equals(event.getInvolvedObject().getUid()))
        .flatMap(event -> Stream.ofNullable(event.getMessage()))
        .limit(2);
  }

  private void warnIfRetained(PersistentVolumeClaim claim) {
    if (move.classes()
        .ofNew(move.template())
        .filter(one -> "Retain".equals(one.getReclaimPolicy()))
        .isPresent()) {
      Optional.ofNullable(rollout.context().client().resource(claim).get())
          .map(bound -> bound.getSpec().getVolumeName())
          .ifPresent(volume ->
              rollout
                  .context()
                  .tracker()
                  .warn(
                      "volumes",
                      "the StorageClass retains PersistentVolume "
                          + volume
                          + ", which has no data; delete it and its disk"));
    }
  }

  private NotReadyException failure(String reason) {
    return new NotReadyException(
        FailureCode.NODES_NOT_READY,
        VolumeMoveCheck.stoppedBefore(rollout.plan().name(), node.getMetadata().getName())
            + "a trial pod on Kubernetes node %s can't use %s: %s\n  fix: remove this cause, and deploy again to continue. To take the move back, deploy the former storage"
                .formatted(
                    node.getSpec().getNodeName(), VolumeMove.storage(move.template()), reason),
        List.of());
  }

  /** Runs work with trials, and leaves none of their objects if it fails. */
  static void deletingAfterFailure(Rollout rollout, Runnable work) {
    try {
      work.run();
    } catch (ProvisioningException failure) {
      try {
        deleteAll(rollout);
      } catch (ProvisioningException | KubernetesClientException e) {
        // The next deployment deletes them.
        failure.addSuppressed(e);
      }
      throw failure;
    }
  }

  /** Deletes the objects of all trials of a cluster, also those that a killed call has left. */
  static void deleteAll(Rollout rollout) {
    DeployContext context = rollout.context();
    for (String namespace : PodNames.namespaces(rollout.plan())) {
      for (Class<? extends HasMetadata> kind : List.of(Pod.class, PersistentVolumeClaim.class)) {
        context
            .client()
            .resources(kind)
            .inNamespace(namespace)
            .withLabel(TrialObjects.LABEL, rollout.plan().name())
            .list()
            .getItems()
            .stream()
            .filter(object -> !object.isMarkedForDeletion())
            .forEach(context.writer()::delete);
      }
    }
  }
}
