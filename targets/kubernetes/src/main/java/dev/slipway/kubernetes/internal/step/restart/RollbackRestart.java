package dev.slipway.kubernetes.internal.step.restart;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Replaces pods of Slipway by those of another tool's StatefulSet, under the conditions of a
 * rolling restart. The new pods lack the label by which deployments watch them, and are ready
 * before their replicas are in sync.
 */
public record RollbackRestart(
    KubernetesWriter writer, KubernetesAccess access, ProgressTracker tracker) {
  private static final Duration INTERVAL = Duration.ofMillis(500);

  /** Replaces the pods that Slipway has created, and waits until all pods are ready. */
  public void run(WorkloadPlan workload) {
    // Such a pod may be the reason for the rollback. It would block the others.
    List<NodePlan> failed =
        own(workload).stream().filter(node -> !serves(workload, node.name())).toList();
    failed.forEach(node -> delete(workload, node));
    workload.nodes().forEach(node -> awaitReady(workload, node));
    List<NodePlan> serving = own(workload);
    if (serving.isEmpty()) {
      return;
    }
    try (RestartPolicy policy =
        RestartPolicy.of(workload, access, name -> serves(workload, name))) {
      workload.nodes().forEach(node -> awaitReplicas(workload, node));
      new SequentialRestart(access.plan().name(), tracker)
          .restartAll(
              serving,
              policy,
              () -> {},
              node -> {
                delete(workload, node);
                awaitReady(workload, node);
                awaitReplicas(workload, node);
                tracker.reach(node.name());
              });
    }
  }

  private PodResource pod(WorkloadPlan workload, String name) {
    return writer.client().pods().inNamespace(workload.identity().namespace()).withName(name);
  }

  private List<NodePlan> own(WorkloadPlan workload) {
    return workload.nodes().stream()
        .filter(node ->
            Optional.ofNullable(pod(workload, node.name()).get())
                .filter(pod ->
                    pod.getMetadata().getAnnotations().containsKey(InternalLabels.NODE_HASHES))
                .isPresent())
        .toList();
  }

  private boolean serves(WorkloadPlan workload, String name) {
    return Optional.ofNullable(pod(workload, name).get()).filter(PodHealth::isReady).isPresent();
  }

  private void delete(WorkloadPlan workload, NodePlan node) {

    tracker.report("restart", node.name() + " is stopping");
    writer.delete(
        new PodBuilder()
            .withNewMetadata()
            .withNamespace(workload.identity().namespace())
            .withName(node.name())
            .endMetadata()
            .build());
  }

  private void awaitReady(WorkloadPlan workload, NodePlan node) {
    PodResource pod = pod(workload, node.name());
    try {
      pod.waitUntilCondition(
          there -> there != null && PodHealth.isReady(there),
          Deadline.toMillis(tracker.left()),
          TimeUnit.MILLISECONDS);
    } catch (KubernetesClientTimeoutException e) {
      throw stuck(
          node,
          Optional.ofNullable(pod.get())
              .flatMap(PodHealth::of)
              .map(PodHealth::reason)
              .orElse("its pod does not exist"));
    }
  }

  private void awaitReplicas(WorkloadPlan workload, NodePlan node) {
    if (workload.role() != NodeRole.BROKER) {
      return;
    }
    AtomicReference<String> reason = new AtomicReference<>("the broker isn't registered");
    AtomicLong minBytes = new AtomicLong(Long.MAX_VALUE);
    try (ClusterAdmin admin = access.admin()) {
      Deadline.Attempt<Boolean, RuntimeException> inSync =
          () -> {
            try {
              Optional<ClusterAdmin.Backlog> backlog = admin.backlog(node.id());
              reason.set(backlog.map(Object::toString).orElse("the broker isn't registered"));
              if (backlog.isPresent() && backlog.get().bytes() < minBytes.get()) {
                minBytes.set(backlog.get().bytes());
                tracker.beginAnew();
              }
              return backlog.filter(left -> left.replicas() == 0).isPresent();
            } catch (KafkaRequestException e) {
              tracker.report("await", node.name() + ": " + e.getMessage());
              return false;
            }
          };
      if (!tracker.deadline().until(INTERVAL, inSync)) {
        throw stuck(node, String.valueOf(reason.get()));
      }
    }
  }

  private NotReadyException stuck(NodePlan node, String reason) {
    return new NotReadyException(
        FailureCode.NODES_NOT_READY,
        "Cluster '%s': %s is not ready within %s s (%s)\n  fix: roll back again to continue"
            .formatted(access.plan().name(), node.name(), tracker.limit().toSeconds(), reason),
        List.of());
  }
}
