package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.StoredApproval;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.step.apply.Applier;
import dev.slipway.kubernetes.internal.step.difference.ClusterStateReader;
import dev.slipway.kubernetes.internal.step.planning.DeploymentPlanner;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The collaborators that all steps of one deployment use.
 *
 * @param approval the approval that is stored while the deployment is unfinished
 */
public record DeployContext(
    TargetContext target,
    RequestExecutor requests,
    ProgressTracker tracker,
    Applier applier,
    DeploymentPlanner planner,
    ClusterStateReader reader,
    ListenerUpdater listeners,
    Optional<StoredApproval> approval) {
  /** Creates the collaborators, and starts the time limit of the deployment. */
  public static DeployContext of(ClusterSpec spec, TargetContext target, RequestExecutor requests) {
    return of(spec, target, requests, target.begin());
  }

  /** Creates the collaborators for a deployment whose time limit has started. */
  public static DeployContext of(
      ClusterSpec spec, TargetContext target, RequestExecutor requests, ProgressTracker tracker) {
    Applier applier = new Applier(target.writer(), requests, tracker, target.options().force());
    return new DeployContext(
        target,
        requests,
        tracker,
        applier,
        new DeploymentPlanner(spec, target),
        new ClusterStateReader(target, requests, applier),
        new ListenerUpdater(target, requests, tracker),
        Optional.empty());
  }

  /** Returns the same deployment with the admission and the state of another context. */
  public DeployContext with(TargetContext other) {
    return new DeployContext(
        other,
        requests,
        tracker,
        new Applier(other.writer(), requests, tracker, other.options().force()),
        planner,
        reader,
        new ListenerUpdater(other, requests, tracker),
        approval);
  }

  /** Returns the same deployment with an approval to store. */
  public DeployContext with(Optional<StoredApproval> stored) {
    return new DeployContext(
        target, requests, tracker, applier, planner, reader, listeners, stored);
  }

  public KubernetesClient client() {
    return target.client();
  }

  public KubernetesWriter writer() {
    return target.writer();
  }

  /**
   * Sends requests to the brokers of a plan, and repeats them after a time-out.
   *
   * @param failure the beginning of the message if the brokers refuse, or don't respond within the
   *     limit
   */
  void withBrokers(ClusterPlan running, String failure, Consumer<ClusterAdmin> work) {
    requests.run(() -> {
      try (KubernetesAccess access = new KubernetesAccess(target, running);
          ClusterAdmin admin = access.admin()) {
        tracker.whenBrokersRespond(
            "await",
            () -> {
              work.accept(admin);
              return true;
            });
      } catch (KafkaRequestException e) {
        throw new NotReadyException(
            e.code(),
            "Cluster '"
                + running.name()
                + "': "
                + failure
                + ": "
                + e.getMessage()
                + "\n  fix: remove this cause, and deploy again",
            List.of(),
            e);
      }
    });
  }
}
