package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.pods.PodWatch;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.UnrenderedFile;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.render.image.StartScript;
import dev.slipway.kubernetes.internal.step.restart.PreRestartHook;
import dev.slipway.kubernetes.internal.step.restart.RollingRestart;
import java.util.List;
import java.util.Optional;

/**
 * Restarts the controllers that are to be removed and run with auto-join, as they do after a loss
 * of their volume. They would join the quorum again before they end, and the others could lose the
 * majority. They restart before their configuration is removed.
 */
final class EndAutoJoin implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.RESTART;
  }

  /** Returns the removal of the deployed controllers, if they can have auto-join. */
  private static Optional<ControllerRemoval> removal(ClusterPlan deployed, ClusterPlan planned) {
    return Optional.of(ControllerRemoval.of(planned, deployed.voters().size()))
        .filter(removal ->
            !removal.pods().isEmpty()
                && StartScript.usesAutoJoin(deployed, ControllerRemoval.controllers(deployed)));
  }

  @Override
  public Work inspect(ClusterInspection cluster) {
    return cluster
        .deployed()
        .flatMap(deployed ->
            removal(deployed, cluster.goal()).map(removal -> restarts(removal, deployed, cluster)))
        .orElse(Work.NONE);
  }

  private static Work restarts(
      ControllerRemoval removal, ClusterPlan deployed, ClusterInspection cluster) {
    NodeRole role = ControllerRemoval.controllers(deployed).role();
    try (KubernetesAccess access = new KubernetesAccess(cluster.context().target(), deployed)) {
      return Work.of(
          Kind.RESTART,
          "controllers that leave the quorum",
          removal.withAutoJoin(access, cluster.difference()::isReady).stream()
              .map(pod ->
                  ChangeItem.of(
                      Action.RESTART,
                      ChangeSubject.node(deployed, role, pod),
                      ChangeReason.AUTO_JOIN.of()))
              .toList());
    }
  }

  @Override
  public void run(Rollout rollout) {
    rollout
        .storedPlan()
        .filter(deployed -> !deployed.voters().isEmpty())
        .ifPresent(deployed -> {
          UnrenderedFile leaving =
              new UnrenderedFile(
                  rollout.context().writer(),
                  ControllerRemoval.controllers(deployed),
                  StartScript.LEAVING_FILE);
          removal(deployed, rollout.plan())
              .ifPresent(removal -> restart(removal, deployed, leaving, rollout));
          // An interrupted call can have left the file.
          leaving.clear();
        });
  }

  private static void restart(
      ControllerRemoval removal, ClusterPlan deployed, UnrenderedFile leaving, Rollout rollout) {
    DeployContext context = rollout.context();
    try (KubernetesAccess access = new KubernetesAccess(context.target(), deployed);
        PodWatch watch =
            PodWatch.open(context.client(), deployed.name(), PodNames.namespaces(deployed))) {
      List<String> joining = removal.withAutoJoin(access, watch::isReady);
      if (joining.isEmpty()) {
        return;
      }
      leaving.write(String.join("\n", joining) + "\n");
      new RollingRestart(
              context.writer(),
              access,
              watch,
              PodOperations.readiness(deployed, context, access, watch, false, pods -> {}),
              context.tracker(),
              PreRestartHook.NONE)
          .run(leaving.nodes(), joining);
      // The start script of an earlier Slipway doesn't read the file.
      removal.requireNoAutoJoin(
          access,
          watch::isReady,
          context.tracker(),
          "deploy again in ten minutes. A later start has no auto-join");
    }
  }
}
