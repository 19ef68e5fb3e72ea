package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.apply.Applier;
import dev.slipway.kubernetes.internal.difference.ClusterStateReader;
import dev.slipway.kubernetes.internal.planning.DeploymentPlanner;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import dev.slipway.kubernetes.internal.session.RequestExecutor;
import dev.slipway.kubernetes.internal.session.TargetContext;
import io.fabric8.kubernetes.client.KubernetesClient;

/** The collaborators that all steps of one deployment use. */
public record DeployContext(
    TargetContext target,
    RequestExecutor requests,
    ProgressTracker tracker,
    Applier applier,
    DeploymentPlanner planner,
    ClusterStateReader reader,
    ListenerUpdater listeners) {
  /** Creates the collaborators, and starts the time limit of the deployment. */
  public static DeployContext of(ClusterSpec spec, TargetContext target, RequestExecutor requests) {
    ProgressTracker tracker = target.begin();
    Applier applier = new Applier(target.client(), requests, tracker, target.options().force());
    return new DeployContext(
        target,
        requests,
        tracker,
        applier,
        new DeploymentPlanner(spec, target),
        new ClusterStateReader(target, requests, applier),
        new ListenerUpdater(target, requests, tracker));
  }

  public KubernetesClient client() {
    return target.client();
  }
}
