package dev.slipway.kubernetes.internal.step.preflight;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.call.session.ClusterClaims;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.write.EndedPods;
import dev.slipway.kubernetes.internal.call.write.TerminatingClaim;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.planning.DeploymentPlanner;
import dev.slipway.kubernetes.internal.step.planning.DesiredState;
import dev.slipway.kubernetes.internal.step.planning.Stage;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Refuses a deployment that would, in any of its stages, end a pod whose {@linkplain
 * TerminatingClaim claim is being deleted}. {@code KubernetesWriter} would refuse that request only
 * after other changes.
 */
public final class TerminatingClaimCheck {

  private TerminatingClaimCheck() {}

  /** Throws if such a pod would end. The later stages are planned only if there is such a pod. */
  public static void check(Difference difference, DeploymentPlanner planner) {
    check(difference, planner::next, stage -> planner.last(stage).plan());
  }

  static void check(
      Difference difference,
      Supplier<DesiredState> next,
      Function<DesiredState, ClusterPlan> last) {
    List<TerminatingClaim> claims =
        TerminatingClaim.of(
            difference
                .observed()
                .all(PersistentVolumeClaim.class)
                .filter(claim -> !difference.volumeMoves().haveGivenUp(claim))
                .toList(),
            difference
                .observed()
                .all(Pod.class)
                .filter(pod -> !pod.isMarkedForDeletion())
                .toList());
    if (claims.isEmpty()) {
      return;
    }
    DesiredState stage = next.get();
    ClusterPlan goal = last.apply(stage);
    List<Stage> later = stage.stages().stream().skip(1).toList();
    TerminatingClaim.requireNone(
        goal.name(),
        claims.stream()
            .filter(claim ->
                endsInStage(claim, difference)
                    || restartsLater(claim, stage.plan(), later)
                    || isRemoved(claim, stage.plan(), goal))
            .toList());
  }

  private static boolean endsInStage(TerminatingClaim claim, Difference difference) {
    return difference.outdated().contains(claim.podName())
        || Stream.concat(
                difference.objects().keySet().stream().map(EndedPods::byWriteOf),
                difference.leftovers().stream().map(EndedPods::byDeletionOf))
            .flatMap(Optional::stream)
            .anyMatch(ended -> ended.contains(claim.pod()));
  }

  private static boolean restartsLater(
      TerminatingClaim claim, ClusterPlan plan, List<Stage> later) {
    return later.stream()
        .flatMap(stage -> stage.restarts().stream())
        .anyMatch(role -> PodNames.nodes(plan, role).contains(claim.podName()));
  }

  /** Leaves out the controllers of a migration, whose claims its rollback deletes anyway. */
  private static boolean isRemoved(TerminatingClaim claim, ClusterPlan plan, ClusterPlan goal) {
    return !PodNames.nodes(goal).contains(claim.podName())
        && PodNames.isClaimOf(claim.claim().getMetadata().getName(), claim.podName())
        && !Ownership.isOfMonitoring(claim.pod())
        && !ClusterClaims.isOfControllers(plan.spec(), claim.claim());
  }
}
