package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.protocol.ControllerLook;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.render.image.StartScript;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.difference.Scaling;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The removal of KRaft controllers. They leave the quorum before they end, since the others would
 * count them as failed otherwise.
 *
 * @param plan the plan without these controllers
 * @param pods the names of the pods that are removed
 */
public record ControllerRemoval(ClusterPlan plan, List<String> pods) {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration INTERVAL = Duration.ofMillis(200);
  private static final String REPAIR =
      "deploy again to continue. If the quorum has no leader, keep the volumes of all controllers, and deploy their former number";

  static ControllerRemoval of(Difference difference) {
    ClusterPlan plan = difference.rendered().plan();
    // The StatefulSet is missing while one of its nodes is stopped, so pods are counted, too.
    return of(
        plan,
        Scaling.seen(controllers(plan).name(), difference.observed())
            .max(Integer::compare)
            .orElse(0));
  }

  /** Returns the removal that leaves the planned controllers of a number of existing ones. */
  static ControllerRemoval of(ClusterPlan plan, int existing) {
    return new ControllerRemoval(
        plan,
        plan.voters().isEmpty()
            ? List.of()
            : IntStream.range(plan.voters().size(), existing)
                .mapToObj(ordinal -> controllers(plan).name() + "-" + ordinal)
                .toList());
  }

  /** Returns the workload that has the controllers of a plan with KRaft. */
  static WorkloadPlan controllers(ClusterPlan plan) {
    return plan.workload(NodeRole.CONTROLLER)
        .orElseGet(() -> plan.workload(NodeRole.BROKER).orElseThrow());
  }

  /**
   * Removes these controllers from the quorum, and returns when one of the others leads a quorum
   * without them. If they have left already, no request is sent to brokers. Brokers may not respond
   * then, since they may wait for one of the removed controllers.
   *
   * @param isReady checks whether the pod with a name is ready
   */
  void removeMembers(
      KubernetesAccess access,
      Predicate<String> isReady,
      RequestExecutor requests,
      ProgressTracker tracker) {
    if (pods.isEmpty()) {
      return;
    }
    if (StartScript.usesAutoJoin(plan, controllers(plan))) {
      requireNoAutoJoin(
          access, isReady, tracker, "deploy the former number of controllers, and then this one");
    }
    Deadline.Attempt<ControllerLook, RuntimeException> status =
        () -> access.quorum(plan.voters(), RESPONSE_TIMEOUT);
    if (haveLeft(status.run())) {
      return;
    }
    updateMembers(access, requests, tracker);
    if (!haveLeft(tracker.deadline().poll(INTERVAL, status, now -> now.leader().isPresent()))) {
      throw failure(
          "the remaining controllers don't lead a KRaft quorum of their own, so no pod was removed",
          REPAIR);
    }
  }

  private static boolean haveLeft(ControllerLook status) {
    return status.leader().isPresent() && status.others().isEmpty();
  }

  /** Returns the pods that run with auto-join, or are ready and don't respond. */
  List<String> withAutoJoin(KubernetesAccess access, Predicate<String> isReady) {
    return pods.stream()
        .filter(pod -> autoJoin(access, pod).orElseGet(() -> isReady.test(pod)))
        .toList();
  }

  /** Returns whether a controller runs with auto-join; empty if it doesn't respond. */
  private Optional<Boolean> autoJoin(KubernetesAccess access, String pod) {
    int id = plan.voters().get(plan.voters().size() - 1).id() + 1 + pods.indexOf(pod);
    try {
      return Optional.of(
          access
              .nodes()
              .controllerSetting(pod, id, StartScript.AUTO_JOIN_SETTING)
              .filter(Boolean::parseBoolean)
              .isPresent());
    } catch (IOException noResponse) {
      return Optional.empty();
    }
  }

  /** Throws if one of these controllers could join the quorum again after its removal. */
  void requireNoAutoJoin(
      KubernetesAccess access, Predicate<String> isReady, ProgressTracker tracker, String fix) {
    for (String pod : pods) {
      Optional<Boolean> joins =
          tracker
              .deadline()
              .poll(
                  INTERVAL,
                  () -> autoJoin(access, pod),
                  response -> response.isPresent() || !isReady.test(pod));
      if (joins.orElseGet(() -> isReady.test(pod))) {
        throw failure(
            pod
                + (joins.isPresent() ? " runs" : " doesn't respond, and may run")
                + " with auto-join. It would join the KRaft quorum again, so no pod was removed",
            fix);
      }
    }
  }

  private NotReadyException failure(String cause, String fix) {
    return new NotReadyException(
        FailureCode.NODES_NOT_READY,
        "Cluster '" + plan.name() + "': " + cause + "\n  fix: " + fix,
        List.of());
  }

  /**
   * Adds and removes members of the quorum, and returns when exactly the planned controllers are
   * members.
   */
  void updateMembers(KubernetesAccess access, RequestExecutor requests, ProgressTracker tracker) {
    requests.run(() -> {
      try (ClusterAdmin admin = access.admin()) {
        UpdateVoters.ensureMembers(admin, plan, tracker);
      } catch (KafkaRequestException e) {
        throw new NotReadyException(
            e.code(),
            "Cluster '"
                + plan.name()
                + "': controllers can't join or leave the KRaft quorum yet: "
                + e.getMessage()
                + "\n  fix: "
                + (pods.isEmpty() ? "deploy again to continue" : REPAIR),
            List.of(),
            e);
      }
    });
  }
}
