package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.Locked;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.session.HeldUpgrade;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.RestartRequest;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StoredApproval;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.engine.review.RestartReview;
import dev.slipway.kubernetes.internal.step.ClusterInspection;
import dev.slipway.kubernetes.internal.step.Consent;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.step.RestartSteps;
import dev.slipway.kubernetes.internal.step.Rollout;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.difference.RestartSelection;
import dev.slipway.kubernetes.internal.step.planning.DesiredState;
import dev.slipway.kubernetes.internal.step.preflight.RequiredPermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Restarts nodes without a change, with the {@linkplain RestartSteps steps} of a deployment. It
 * takes the stored plan and the existing objects as they are, and applies no object.
 */
public final class ClusterRestart {
  private static final String PURPOSE = "a restart";

  private final TargetContext target;
  private final Set<String> names;
  private final RequestExecutor requests;
  private final ProgressTracker tracker;

  /** The changes before the first restart. A later attempt finds only those that remain. */
  private Optional<ChangeSet> begun = Optional.empty();

  private ClusterRestart(TargetContext target, Set<String> names, RequestExecutor requests) {
    // Checks plan the stored specification again, and must find no stage that finalizes it.
    this.target = HeldUpgrade.holding(target);
    this.names = names;
    this.requests = requests;
    this.tracker = target.begin();
  }

  /** Returns the changes of a restart of some nodes, or of all if there are no names. */
  public static ChangeSet diff(TargetContext target, Set<String> names) {
    try (RequestExecutor requests = new RequestExecutor()) {
      try (ClusterInspection cluster =
          new ClusterRestart(target, names, requests).inspect(new StateReader(target).plan())) {
        return RestartReview.of(cluster);
      }
    }
  }

  /** Restarts these nodes, and returns the changes that were made. */
  public static ChangeSet run(TargetContext target, Set<String> names, Optional<String> approval) {
    try (RequestExecutor requests = new RequestExecutor()) {
      ClusterRestart restart = new ClusterRestart(target, names, requests);
      try (Call call =
          Call.open(restart.target, target.request(PURPOSE).withSteps(List.of("restart nodes")))) {
        return RetryLoop.of(restart.tracker, () -> restart.attempt(call, approval));
      }
    }
  }

  private ClusterInspection inspect(ClusterPlan plan) {
    DeployContext context =
        DeployContext.of(
            plan.spec(),
            target.comparing(target.request(PURPOSE).including(plan)),
            requests,
            tracker);
    Difference difference =
        context.reader().readForRestart(plan, RestartSelection.nodes(plan, names));
    return new ClusterInspection(
        context,
        new DesiredState(difference.rendered(), plan.spec(), List.of()),
        difference,
        false);
  }

  private ChangeSet attempt(Call call, Optional<String> approval) {
    // A missing cluster and an unknown name get no Lease.
    var unused = RestartSelection.nodes(new StateReader(target).plan(), names);
    Locked locked = call.lock(tracker);
    tracker.beginAnew();
    ClusterInspection cluster = inspect(locked.plan());
    ChangeSet changes;
    try (cluster) {
      changes = RestartReview.of(cluster);
    }
    approval.ifPresent(digest -> Approvals.requireSame(target.cluster().name(), digest, changes));
    new RequiredPermissions(target.client(), requests)
        .check(
            target.cluster().name(),
            RequiredPermissions.of(cluster.difference().rendered(), Set.of(), target.version()));
    if (begun.isEmpty()) {
      begun = Optional.of(changes);
      changes.warnings().forEach(warning -> tracker.warn("restart", warning.toString()));
    }
    restart(locked, cluster, changes, approval);
    return begun.orElseThrow();
  }

  private void restart(
      Locked locked, ClusterInspection cluster, ChangeSet changes, Optional<String> approval) {
    Difference difference = cluster.difference();
    ClusterPlan plan = difference.rendered().plan();
    RestartRequest request = difference.request().orElseThrow();
    boolean losesMetadata =
        changes.hasAny(RiskCode.LOST_METADATA)
            || (RolloutScopes.losesMetadataByRestart(plan)
                && request.pods().containsKey(plan.workloads().get(0).nodes().get(0).name()));
    Acceptance accepted =
        RestartSteps.acceptance(
            Consent.of(locked.target(), difference, approval.map(any -> changes)));
    DeployContext context =
        cluster
            .context()
            .with(
                locked.target(
                    locked
                        .request()
                        .including(plan)
                        .with(ManualChanges.ofRestart(target, tracker, plan))
                        .accepting(accepted)));
    StateStore state = context.target().state();
    try (KubernetesAccess access = new KubernetesAccess(context.target(), plan);
        Rollout rollout =
            new Rollout(context, access, cluster.stage(), difference, locked::recordSteps)) {
      boolean continues =
          state
              .read(StateField.RESTART)
              .filter(stored -> stored.epochMillis() == request.epochMillis())
              .isPresent();
      Optional<StoredApproval> stored =
          changes
              .consent()
              .approval()
              .map(own -> approval.map(own::with).orElse(own))
              .map(own -> own.between(locked.state(), locked.state().orElseThrow()));
      state.write(
          StateField.RESTART,
          Optional.of(
              (continues
                      ? request
                      : request.withoutPasswords(RestartSteps.withoutPassword(rollout)))
                  .with(stored)));
      RestartSteps.run(rollout, losesMetadata);
    }
    state.write(StateField.RESTART, Optional.empty());
    tracker.report("ready", "all nodes are ready");
  }
}
