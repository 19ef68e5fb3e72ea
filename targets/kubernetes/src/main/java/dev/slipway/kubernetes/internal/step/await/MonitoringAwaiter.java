package dev.slipway.kubernetes.internal.step.await;

import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.NotReadyException.NodeFailure;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.pods.PodWatch;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.mesh.RenderedWorkload;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Waits for the monitoring workloads. Kubernetes itself restarts their pods when they change. */
public final class MonitoringAwaiter {
  private final String cluster;
  private final List<CompanionPlan> monitoringWorkloads;
  private final Map<String, String> templates = new HashMap<>();
  private final PodWatch watch;
  private final ProgressTracker tracker;

  /**
   * Creates an awaiter for the workloads of one cluster.
   *
   * @param manifests the objects with the expected templates of the pods
   */
  public MonitoringAwaiter(
      List<CompanionPlan> monitoringWorkloads,
      Manifests manifests,
      PodWatch watch,
      ProgressTracker tracker) {
    this.cluster = manifests.cluster();
    this.monitoringWorkloads = monitoringWorkloads;
    this.watch = watch;
    this.tracker = tracker;
    for (RenderedWorkload workload : RenderedWorkload.all(manifests.objects())) {
      templates.put(
          workload.object().getMetadata().getName(),
          workload.annotations().getOrDefault(InternalLabels.CONFIG_HASH, ""));
    }
  }

  /** Waits until each workload has a ready pod that was created from its newest template. */
  public void awaitReady() {
    if (monitoringWorkloads.isEmpty()) {
      return;
    }
    try {
      boolean met =
          watch.await(tracker.left(), () -> permanentFailure().isPresent() || isServing());
      if (!met || !isServing()) {
        throw failure();
      }
    } catch (InterruptedException e) {
      throw PodWatch.interrupted(cluster, e);
    }
    tracker.report(
        "await",
        "monitoring is ready: "
            + String.join(", ", monitoringWorkloads.stream().map(CompanionPlan::name).toList()));
  }

  /** Checks whether each workload has a ready pod that was created from its newest template. */
  public boolean isServing() {
    return monitoringWorkloads.stream().allMatch(this::serves);
  }

  private boolean serves(CompanionPlan monitoringWorkload) {
    return pods(monitoringWorkload).anyMatch(PodHealth::isReady);
  }

  /** Returns the pods that were created from the newest template of a workload. */
  private Stream<Pod> pods(CompanionPlan monitoringWorkload) {
    return watch.pods().values().stream()
        .filter(pod ->
            monitoringWorkload
                .role()
                .word()
                .equals(pod.getMetadata().getLabels().get(Labels.COMPONENT)))
        .filter(pod ->
            Objects.equals(
                templates.get(monitoringWorkload.name()),
                Objects.requireNonNullElse(
                        pod.getMetadata().getAnnotations(), Map.<String, String>of())
                    .get(InternalLabels.CONFIG_HASH)));
  }

  private Optional<PodHealth> permanentFailure() {
    return monitoringWorkloads.stream()
        .flatMap(this::pods)
        .flatMap(pod -> PodHealth.of(pod).stream())
        .filter(PodHealth::permanent)
        .findFirst();
  }

  private NotReadyException failure() {
    return new NotReadyException(
        FailureCode.NODES_NOT_READY,
        "Cluster '"
            + cluster
            + "' serves clients, but its monitoring is not ready within "
            + tracker.limit().toSeconds()
            + " s",
        monitoringWorkloads.stream()
            .filter(monitoringWorkload -> !serves(monitoringWorkload))
            .map(this::failure)
            .toList());
  }

  private NodeFailure failure(CompanionPlan monitoringWorkload) {
    return new NodeFailure(
        monitoringWorkload.name(),
        reason(monitoringWorkload),
        "kubectl logs --namespace "
            + monitoringWorkload.identity().namespace()
            + " --selector "
            + Labels.COMPONENT
            + "="
            + monitoringWorkload.role().word(),
        List.of());
  }

  private String reason(CompanionPlan monitoringWorkload) {
    return pods(monitoringWorkload)
        .flatMap(pod -> PodHealth.of(pod).stream())
        .map(PodHealth::reason)
        .findFirst()
        .orElse("the workload has no pod yet");
  }
}
