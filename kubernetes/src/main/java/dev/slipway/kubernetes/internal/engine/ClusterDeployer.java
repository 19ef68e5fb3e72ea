package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.difference.ClusterStateReader;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.planning.DeploymentPlanner;
import dev.slipway.kubernetes.internal.planning.DesiredState;
import dev.slipway.kubernetes.internal.planning.MigrationChanges;
import dev.slipway.kubernetes.internal.planning.RenderedPlan;
import dev.slipway.kubernetes.internal.planning.SecurityMigration;
import dev.slipway.kubernetes.internal.planning.Upgrade;
import dev.slipway.kubernetes.internal.planning.ZooKeeperResizer;
import dev.slipway.kubernetes.internal.preflight.TerminatingObjects;
import dev.slipway.kubernetes.internal.session.ClusterLease;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import dev.slipway.kubernetes.internal.session.RequestExecutor;
import dev.slipway.kubernetes.internal.session.TargetContext;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.step.DeploymentSteps;
import dev.slipway.kubernetes.internal.step.MeshTransition;
import dev.slipway.kubernetes.internal.step.Rollout;
import dev.slipway.kubernetes.internal.step.SecurityUpdater;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.render.OwnerObject;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Deploys a cluster on Kubernetes, or changes it so that it matches a specification.
 *
 * <ol>
 *   <li>{@link DeploymentPlanner} plans the next stage and renders its objects.
 *   <li>{@link ClusterStateReader} compares them with the cluster.
 *   <li>{@link ConvergenceCheck} ends the stage if nothing has to change.
 *   <li>{@link Preconditions} refuses what can't be carried out, before anything is changed.
 *   <li>{@link ClusterLease} excludes other deployments of the cluster.
 *   <li>{@link DeploymentSteps} carries out the changes, in order.
 * </ol>
 */
public final class ClusterDeployer {
  private final DeployContext context;
  private final Preconditions preconditions;

  /** The stage that is being carried out. A retry after a transient error continues with it. */
  private @Nullable DesiredState current;

  private ClusterDeployer(DeployContext context) {
    this.context = context;
    this.preconditions = new Preconditions(context);
  }

  /** Deploys the cluster and returns when it serves clients. Transient errors are retried. */
  public static KubernetesAccess deploy(ClusterSpec spec, TargetContext target) {
    try (RequestExecutor requests = new RequestExecutor()) {
      ClusterDeployer deployer = new ClusterDeployer(DeployContext.of(spec, target, requests));
      return RetryLoop.of(deployer.context.tracker(), deployer::deploy);
    }
  }

  /** Returns the objects that a deployment would apply, without applying them. */
  public static Manifests manifests(ClusterSpec spec, TargetContext target) {
    try (RequestExecutor requests = new RequestExecutor()) {
      DeployContext context = DeployContext.of(spec, target, requests);
      RenderedPlan rendered = context.planner().first().rendered();
      if (rendered.plan().spec().migration().isPresent()) {
        throw new ApplyException(
            "Cluster '"
                + spec.name()
                + "': a migration to KRaft has no manifests, since its phases need checks and changes in ZooKeeper\n  fix: use deploy(...)");
      }
      new Preconditions(context).requirePorts(rendered);
      return rendered.manifests();
    }
  }

  /** Returns the changes that a deployment would make, with those that would be refused. */
  public static Changes diff(ClusterSpec spec, TargetContext target) {
    try (RequestExecutor requests = new RequestExecutor()) {
      DeployContext context = DeployContext.of(spec, target, requests);
      Preconditions preconditions = new Preconditions(context);
      DesiredState stage = context.planner().first();
      Difference difference =
          preconditions.reportingMissingPermissions(
              stage.rendered(), () -> context.reader().read(stage.rendered()));
      preconditions.requireKnown(difference);
      if (!TerminatingObjects.areAmong(difference)) {
        preconditions.requirePossible(difference);
      }
      Difference drifted = difference.with(context.listeners().drift(difference));
      Changes changes =
          DeploymentSteps.changes(
              SecurityUpdater.of(context.target(), stage.plan(), context.tracker())
                  .map(security -> security.compare(drifted, target))
                  .orElse(drifted)
                  .refusing(preconditions.refusedChanges(difference))
                  .refusing(context.applier().portsOutOfRange(difference.objects().keySet()))
                  .refusing(context.applier().withoutNamespace(difference.objects().keySet())));
      ClusterSpec first = stage.plan().spec();
      if (first.migration().isPresent()) {
        return MigrationChanges.inPhases(changes, stage);
      }
      return ZooKeeperResizer.inStages(
          SecurityMigration.inStages(
              Upgrade.inTwoStages(changes, first, stage.goal()), first, stage.goal()),
          first,
          stage.goal());
    }
  }

  /** Carries out stages until the cluster matches the specification. */
  private KubernetesAccess deploy() {
    DeploymentPlanner planner = context.planner();
    DesiredState stage = current == null ? planner.first() : planner.again(current);
    KubernetesAccess access = new KubernetesAccess(context.target(), stage.plan());
    try {
      access.openNamedPorts();
      while (true) {
        current = stage;
        boolean complete = reconcile(stage, access);
        if (complete && stage.isLast() && !hasOtherAddresses(stage, access.plan())) {
          return access;
        }
        requireTime();
        if (complete && !stage.isLast()) {
          beginNextStage(stage);
          stage = planner.after(stage);
        } else {
          stage = planner.again(stage);
        }
      }
    } catch (RuntimeException e) {
      access.close();
      throw e;
    }
  }

  /**
   * Carries out one stage.
   *
   * @return false if the stage has to be planned again, since the cluster may have changed while
   *     this method waited for another deployment or for deletions
   */
  private boolean reconcile(DesiredState stage, KubernetesAccess access) {
    RenderedPlan rendered = stage.rendered();
    ProgressTracker tracker = context.tracker();
    tracker.report("plan", stage.plan().toString());
    Difference difference =
        preconditions.reportingMissingPermissions(rendered, () -> context.reader().read(rendered));
    ClusterLease lease =
        context.target().lease(stage.plan(), purpose(context.planner().last(stage)));
    if (preconditions.reportingMissingPermissions(rendered, () -> lease.awaitOthers(tracker))) {
      return false;
    }
    access.updatePlan(stage.plan());
    if (!lease.isAbandoned() && new ConvergenceCheck(context, access, difference).passes()) {
      new MeshTransition(context).check(rendered);
      finishStage(difference);
      return true;
    }
    if (preconditions.reportingMissingPermissions(
        rendered, () -> terminating(rendered).await(difference))) {
      return false;
    }
    preconditions.require(difference);
    try (Rollout rollout = new Rollout(context, access, stage, difference, lease)) {
      rollout.decommission().check();
      DeploymentSteps.createNamespaces(rollout);
      preconditions.requireAccepted(difference);
      try (lease) {
        if (!lease.take(tracker)) {
          return false;
        }
        DeploymentSteps.run(rollout);
        finishStage(rollout.difference());
        return true;
      }
    }
  }

  private void finishStage(Difference difference) {
    difference
        .volumeExpansion()
        .await(difference.rendered().plan().name(), context.client(), context.tracker());
    context.tracker().report("ready", "all servers are ready");
  }

  /**
   * Throws if the time limit has passed. Without this check, a deployment could go on forever,
   * since each stage may find further changes.
   */
  private void requireTime() {
    ProgressTracker tracker = context.tracker();
    if (tracker.left().isZero()) {
      throw new NotReadyException(
          "Cluster '"
              + context.planner().spec().name()
              + "': the deployment is not complete within "
              + tracker.limit().toSeconds()
              + " s, and the remaining steps were not started\n"
              + "  fix: deploy again to continue, with more time by readyWithin(...)",
          List.of());
    }
  }

  /**
   * Reports a completed stage. Each stage of a migration, to KRaft or between plaintext and TLS,
   * has the whole time limit.
   */
  private void beginNextStage(DesiredState completed) {
    int security = SecurityMigration.stage(completed.plan().spec());
    if (completed.plan().spec().migration().isPresent()) {
      context.tracker().beginAnew();
    } else if (security != SecurityMigration.stage(completed.goal())) {
      context
          .tracker()
          .report("security", "stage " + security + " between plaintext and TLS is complete");
      context.tracker().beginAnew();
    } else if (completed.changesOnlyServers()) {
      context
          .tracker()
          .report("servers", "ZooKeeper has " + completed.plan().servers().size() + " servers now");
    } else {
      context
          .tracker()
          .report(
              "upgrade",
              "every broker runs Kafka "
                  + completed.plan().spec().kafka().version()
                  + "; they restart once more, to use its protocol");
    }
  }

  /**
   * Waits for addresses that aren't assigned yet, and returns whether the plan has to be made again
   * because of addresses. Brokers that read their address only at their start have to restart for
   * another one.
   */
  private boolean hasOtherAddresses(DesiredState stage, ClusterPlan plan) {
    if (plan.awaitsAddresses()) {
      context.listeners().awaitAddresses(plan);
      return true;
    }
    return !plan.listenersChangeLive()
        && plan.followsPlacement()
        && !context.planner().again(stage).plan().brokers().equals(plan.brokers());
  }

  private TerminatingObjects terminating(RenderedPlan rendered) {
    return new TerminatingObjects(rendered.plan().name(), context.client(), context.tracker());
  }

  /**
   * Returns an identifier of the desired state, which is written into the Lease and contains no
   * secrets. If another deployment holds the Lease for the same purpose, this one waits for it;
   * otherwise it is refused.
   */
  static String purpose(RenderedPlan rendered) {
    String wanted =
        rendered
            .manifests()
            .objects(ConfigMap.class)
            .filter(
                map -> map.getMetadata().getName().equals(OwnerObject.name(rendered.plan().name())))
            .map(map -> map.getData().get(OwnerObject.SPEC))
            .findFirst()
            .orElseThrow();
    return UUID.nameUUIDFromBytes(wanted.getBytes(StandardCharsets.UTF_8)).toString();
  }
}
