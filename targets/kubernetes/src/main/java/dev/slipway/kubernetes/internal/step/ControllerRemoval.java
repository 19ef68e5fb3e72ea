package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.probe.ControllerLook;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.difference.Scaling;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import dev.slipway.kubernetes.internal.session.RequestExecutor;
import java.time.Duration;
import java.util.List;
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

  static ControllerRemoval of(Difference difference) {
    ClusterPlan plan = difference.rendered().plan();
    WorkloadPlan controllers =
        plan.workload(NodeRole.CONTROLLER)
            .orElseGet(() -> plan.workload(NodeRole.BROKER).orElseThrow());
    // The StatefulSet is missing while one of its nodes is stopped, so pods are counted, too.
    int there =
        Scaling.seen(controllers.name(), difference.observed()).max(Integer::compare).orElse(0);
    return new ControllerRemoval(
        plan,
        plan.voters().isEmpty()
            ? List.of()
            : IntStream.range(plan.voters().size(), there)
                .mapToObj(ordinal -> controllers.name() + "-" + ordinal)
                .toList());
  }

  /**
   * Removes these controllers from the quorum, and returns when they aren't members. If they have
   * left already, no request is sent to brokers. Brokers may not respond then, since they may wait
   * for one of the removed controllers.
   */
  void removeMembers(KubernetesAccess access, RequestExecutor requests, ProgressTracker tracker) {
    if (!pods.isEmpty() && !haveLeft(access)) {
      updateMembers(access, requests, tracker);
    }
  }

  private boolean haveLeft(KubernetesAccess access) {
    ControllerLook status = access.quorum(plan.voters(), RESPONSE_TIMEOUT);
    return status.leader().isPresent() && status.others().isEmpty();
  }

  /**
   * Adds and removes members of the quorum, and returns when exactly the planned controllers are
   * members.
   */
  void updateMembers(KubernetesAccess access, RequestExecutor requests, ProgressTracker tracker) {
    requests.run(() -> {
      try (ClusterAdmin admin = access.admin()) {
        UpdateVoters.ensureMembers(admin, plan, tracker);
      } catch (IllegalStateException e) {
        throw new NotReadyException(
            FailureCode.TIMED_OUT,
            "Cluster '"
                + plan.name()
                + "': controllers can't join or leave the KRaft quorum yet: "
                + e.getMessage()
                + "\n  fix: deploy again to continue",
            List.of(),
            e);
      }
    });
  }
}
