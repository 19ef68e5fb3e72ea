package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.NotReadyException.NodeFailure;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Resource;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Waits until the operator has carried out what was applied, and fails as soon as it can't. */
final class OperatorWait {
  /** The time in which an autoscaler reacts to a pod that can't be scheduled. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private static final int MAX_PODS = 5;

  private final ResourceClient client;
  private final ClusterPlan plan;
  private final ProgressTracker tracker;
  private final PodDiagnosis diagnosis;
  private final Set<String> replacedPods;

  /** The last problem of each pod that isn't ready, by its uid. */
  private final Map<String, PodProblem> problems = new HashMap<>();

  private Completion last = Completion.DONE;

  private record PodProblem(String reason, Deadline timeout) {}

  /**
   * Creates a wait.
   *
   * @param replacedPods the uids of pods whose failures don't count, since the change may correct
   *     them
   */
  OperatorWait(
      ResourceClient client, ClusterPlan plan, ProgressTracker tracker, Set<String> replacedPods) {
    this.client = client;
    this.plan = plan;
    this.tracker = tracker;
    this.replacedPods = replacedPods;
    this.diagnosis = new PodDiagnosis(client.client(), client.names().namespace());
  }

  /**
   * Returns when all these resources are reconciled and all nodes are ready.
   *
   * @throws ApplyException if the operator refuses a resource
   * @throws NotReadyException if a pod can't start, or the time is over
   */
  void await(List<Resource> applied) {
    Kind[] kinds = applied.stream().map(Resource::kind).distinct().toArray(Kind[]::new);
    try (ClusterWatch watch = ClusterWatch.open(client, kinds)) {
      // The status of such a resource may be that of the attempt before.
      Deadline retry =
          Deadline.exact(
              applied.stream().anyMatch(Completion::isRefused) ? TIMEOUT : Duration.ZERO);
      if (!watch.await(tracker.left(), () -> isDone(watch, applied, retry))) {
        List<NodeFailure> failures = diagnosis.ofAll(plan, watch.pods());
        throw new NotReadyException(
            failures.isEmpty() ? FailureCode.TIMED_OUT : FailureCode.NODES_NOT_READY,
            client.names().context()
                + "the operator hasn't finished within "
                + Quantities.duration(tracker.limit())
                + ": "
                + last.reason()
                + "\n  fix: check that the operator runs, and deploy again to wait longer",
            failures);
      }
    }
  }

  private boolean isDone(ClusterWatch watch, List<Resource> applied, Deadline retry) {
    Map<String, Pod> pods = watch.pods();
    List<Completion> parts =
        Stream.concat(
                applied.stream().map(resource -> Completion.of(resource, watch.current(resource))),
                PodNames.nodes(plan).stream()
                    .map(node ->
                        pods.containsKey(node) && PodHealth.isReady(pods.get(node))
                            ? Completion.DONE
                            : Completion.waiting("pod " + node + " isn't ready")))
            .toList();
    Completion now = Completion.of(parts.stream());
    if (now.state() == Completion.State.REFUSED && retry.passed()) {
      throw new ApplyException(
          FailureCode.OPERATOR_REFUSED,
          client.names().context()
              + "the operator refuses "
              + now.reason()
              + "\n  The resources stay applied, and running pods keep running.");
    }
    if (now.state() == Completion.State.DONE) {
      applied.stream()
          .flatMap(resource -> watch.current(resource).stream())
          .flatMap(resource -> resource.conditions("Warning", true))
          .distinct()
          .forEach(warning -> tracker.report("operator", "the Strimzi operator warns: " + warning));
      return true;
    }
    if (!now.equals(last)) {
      tracker.report(
          "operator",
          "waiting for the Strimzi operator (%d of %d resources and pods ready): %s"
              .formatted(
                  parts.stream().filter(Completion.DONE::equals).count(),
                  parts.size(),
                  now.reason()));
      last = now;
    }
    List<NodeFailure> failures =
        new TreeMap<>(pods)
            .values().stream().filter(this::hasFailed).limit(MAX_PODS).map(diagnosis::of).toList();
    if (!failures.isEmpty()) {
      throw new NotReadyException(
          FailureCode.NODES_NOT_READY,
          client.names().context()
              + "Some pods can't start. Correct the cause, and deploy again. The operator applies the correction after its current attempt has timed out, which takes five minutes by default.",
          failures);
    }
    return false;
  }

  /**
   * Reports a new problem of a pod, and checks whether it ends the wait. Logs and Events are read
   * only then, or after some time.
   */
  private boolean hasFailed(Pod pod) {
    String uid = pod.getMetadata().getUid();
    Optional<String> reason = PodHealth.of(pod).map(PodHealth::reason);
    if (reason.isEmpty()) {
      problems.remove(uid);
      return false;
    }
    PodProblem before = problems.get(uid);
    boolean isNew = before == null || !before.reason.equals(reason.get());
    boolean isOld = before != null && before.timeout.passed();
    if (isNew) {
      tracker.report(
          "pods", "waiting for pod " + pod.getMetadata().getName() + ": " + reason.get());
    }
    if (isNew || isOld) {
      problems.put(uid, new PodProblem(reason.get(), Deadline.exact(TIMEOUT)));
    }
    return !replacedPods.contains(uid)
        && (isNew || isOld)
        && (diagnosis.hasFailed(pod) || (!isNew && diagnosis.isStuck(pod)));
  }
}
