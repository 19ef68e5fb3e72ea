package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.session.TransientErrors;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.render.StrangerPod;
import dev.slipway.kubernetes.internal.step.apply.VolumeMove;
import dev.slipway.kubernetes.internal.step.preflight.VolumeMoveCheck;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows that a node can get a new volume with the planned placement, and finds the Kubernetes node
 * for it. That is the present one, if the placement admits it. A claim can't be renamed, so the
 * volume of the trial is deleted again.
 */
final class VolumeTrial {

  private final Rollout rollout;
  private final VolumeMove move;
  private final Pod node;
  private final TrialPlacement placement;
  private boolean stays = true;
  private @Nullable PersistentVolumeClaim claim;
  private @Nullable Pod pod;

  /** Creates the trial for the pod of a node. */
  VolumeTrial(Rollout rollout, VolumeMove move, Pod node) {
    this.rollout = rollout;
    this.move = move;
    this.node = node;
    this.placement = TrialPlacement.of(rollout.plan(), move, node);
  }

  /** Checks whether the node still has the pod for which this trial runs. */
  boolean isFor(Pod present) {
    return node.getMetadata().getUid().equals(present.getMetadata().getUid());
  }

  /** Creates the claim and the pod, unless they exist. */
  void begin() {
    KubernetesWriter writer = rollout.context().writer();
    TrialObjects objects = objects();
    PersistentVolumeClaim created = claim;
    if (created == null) {
      stays = placement.admitsPresentNode() || isScheduled(writer.create(objects.probe()));
      created = writer.create(objects.claim(stays));
      claim = created;
    }
    pod = pod == null ? writer.create(objects.pod(created, stays)) : pod;
  }

  /** Returns the decision of the scheduler about a pod, and deletes the pod. */
  private boolean isScheduled(Pod probe) {
    Pod last = await(probe, VolumeTrial::isDecided);
    rollout.context().writer().delete(probe);
    if (!isDecided(last)) {
      throw failure("the scheduler hasn't handled the pod of the trial");
    }
    return last.getSpec().getNodeName() != null;
  }

  private static boolean isDecided(Pod pod) {
    return pod.getSpec().getNodeName() != null || isUnschedulable(pod);
  }

  private static boolean isUnschedulable(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .map(PodCondition::getReason)
        .anyMatch("Unschedulable"::equals);
  }

  /**
   * Completes the trial, and returns when its volume is gone.
   *
   * @return the name of the Kubernetes node on which the trial has run
   * @throws NotReadyException if the trial fails, or doesn't end within the time limit
   */
  String run() {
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
    if (!stays) {
      reportIfUnschedulable(Objects.requireNonNull(pod));
    }
    Pod last =
        await(
            Objects.requireNonNull(pod),
            now -> end(now).isPresent() || "Failed".equals(now.getStatus().getPhase()));
    requireSuccess(Objects.requireNonNull(claim), last);
    rollout.context().tracker().reach(last.getMetadata().getUid());
    Optional<String> left = new TrialCleanup(rollout).deleteAndAwait();
    if (left.isPresent()) {
      throw stopped(
          left.get() + " of its trial isn't deleted yet, and may take the space of the new volume",
          "check the provisioner of the StorageClass");
    }
    return (stays ? node : last).getSpec().getNodeName();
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
        placement,
        UUID.randomUUID().toString().substring(0, 6));
  }

  /** Returns a pod when it meets a condition, or when the time limit has passed. */
  private Pod await(Pod pod, Predicate<Pod> condition) {
    Resource<Pod> trial = rollout.context().client().resource(pod);
    Pod last;
    try {
      last =
          trial.waitUntilCondition(
              now -> now == null || condition.test(now),
              rollout.context().tracker().deadline().leftMillis(),
              TimeUnit.MILLISECONDS);
    } catch (KubernetesClientTimeoutException e) {
      last = trial.get();
    }
    if (last == null) {
      throw failure("the pod of the trial was deleted");
    }
    return last;
  }

  private void requireSuccess(PersistentVolumeClaim claim, Pod last) {
    Optional<ContainerStateTerminated> end = end(last);
    String message = end.map(ContainerStateTerminated::getMessage).orElse("");
    if (end.filter(one -> one.getExitCode() == 0).isEmpty()) {
      throw failure(
          Stream.of(
                  PodHealth.of(last).map(PodHealth::reason).stream(),
                  Stream.of(message.strip()),
                  whyUnbound(claim).filter(any -> !isUnschedulable(last) || stays).stream(),
                  warnings(claim),
                  warnings(last))
              .flatMap(texts -> texts)
              .filter(text -> !text.isEmpty())
              .distinct()
              .collect(Collectors.joining("; ")));
    }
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

  private NotReadyException failure(String reason) {
    String present = node.getSpec().getNodeName();
    String kept = stays ? "" : String.join(" and ", placement.keptLabels());
    return stopped(
        "a trial pod %s can't use %s: %s"
            .formatted(
                stays
                    ? "on Kubernetes node " + present
                    : "with the planned placement"
                        + selector()
                        + (kept.isEmpty() ? "" : " and the " + kept + " of " + present),
                VolumeMove.storage(move.template()),
                reason),
        kept.isEmpty()
            ? "remove this cause"
            : "remove this cause, or name the permitted values of "
                + kept
                + " in the node affinity");
  }

  private String selector() {
    return new TreeMap<>(move.placement().pod().getNodeSelector())
        .entrySet().stream()
            .map(label -> label.getKey() + "=" + label.getValue())
            .reduce((one, other) -> one + ", " + other)
            .map(labels -> " (node selector " + labels + ")")
            .orElse("");
  }

  /** Reports why the scheduler finds no Kubernetes node. An autoscaler may still add one. */
  private void reportIfUnschedulable(Pod trial) {
    Optional.of(await(trial, VolumeTrial::isDecided))
        .filter(VolumeTrial::isUnschedulable)
        .flatMap(PodHealth::of)
        .ifPresent(health ->
            rollout
                .context()
                .tracker()
                .report("volumes", "the trial pod" + selector() + " waits: " + health.reason()));
  }

  private NotReadyException stopped(String reason, String fix) {
    return new NotReadyException(
        FailureCode.NODES_NOT_READY,
        VolumeMoveCheck.stoppedBefore(rollout.plan().name(), node.getMetadata().getName())
            + reason
            + "\n  fix: "
            + fix
            + ", and deploy again to continue. To take the move back, deploy the former specification",
        List.of());
  }
}
