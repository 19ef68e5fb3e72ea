package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.plan.QuorumMembers;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the planned controllers the voters of a dynamic KRaft quorum. Earlier steps call it too:
 * controllers leave before they end, and join before any restart.
 */
final class UpdateVoters implements DeploymentStep {

  @Override
  public Kind kind() {
    return Kind.SETTINGS;
  }

  @Override
  public Work inspect(ClusterInspection cluster) {
    for (NodeRole role : List.of(NodeRole.ZOOKEEPER, NodeRole.CONTROLLER)) {
      cluster.skipUnready(NotCompared.Kind.QUORUM, NotCompared.Obstacle.UNREADY_NODES, role);
    }
    Optional<ClusterPlan> running = cluster.started().filter(UpdateVoters::canChangeMembers);
    if (running.isEmpty() || !canChangeMembers(cluster.plan())) {
      return Work.NONE;
    }
    List<VoterPlan> planned = cluster.plan().voters();
    List<VoterPlan> stored = running.get().voters();
    ClusterAdmin.VoterChanges changes =
        cluster
            .read(NotCompared.Kind.QUORUM, admin -> admin.voterChanges(planned))
            .orElse(new ClusterAdmin.VoterChanges(only(stored, planned), only(planned, stored)));
    return Work.of(
            Kind.SETTINGS,
            "the quorum",
            Stream.concat(
                    items(Action.REMOVE, changes.leaving(), ChangeReason.LEAVES_QUORUM),
                    items(Action.CREATE, changes.joining(), ChangeReason.JOINS_QUORUM))
                .toList())
        .and(Work.of(Kind.OBJECTS, "for the quorum", files(cluster.difference())));
  }

  private static List<Integer> only(List<VoterPlan> some, List<VoterPlan> others) {
    Set<Integer> ids = others.stream().map(VoterPlan::id).collect(Collectors.toSet());
    return some.stream().map(VoterPlan::id).filter(id -> !ids.contains(id)).toList();
  }

  private static Stream<ChangeItem> items(Action action, List<Integer> ids, ChangeReason reason) {
    return ids.stream()
        .map(id ->
            ChangeItem.of(action, new ChangeSubject.Named("Voter", "Voter " + id), reason.of()));
  }

  /** Returns the files that list the former voters until all planned controllers run. */
  private static List<ChangeItem> files(Difference difference) {
    ClusterPlan plan = difference.rendered().plan();
    Set<String> workloads =
        plan.workloads().stream().map(WorkloadPlan::name).collect(Collectors.toSet());
    return plan.quorum() instanceof QuorumPlan.Kraft kraft && QuorumMembers.areChanging(kraft)
        ? difference
            .rendered()
            .filesOfNodes()
            .filter(files -> workloads.contains(files.getMetadata().getName()))
            .filter(files -> !difference.objects().containsKey(files))
            .map(files -> ChangeItem.of(Action.PATCH, files, ChangeReason.OTHER_VOTERS.of()))
            .toList()
        : List.of();
  }

  @Override
  public void run(Rollout rollout) {
    ClusterPlan plan = rollout.access().plan();
    if (canChangeMembers(plan)) {
      rollout.withAllBrokers(admin -> ensureMembers(admin, plan, rollout.context().tracker()));
    }
  }

  /** Makes the planned controllers the members of the quorum, if its members can change. */
  static void ensureMembers(ClusterAdmin admin, ClusterPlan plan, ProgressTracker tracker) {
    if (canChangeMembers(plan)) {
      List<String> changed = admin.ensureMembers(plan.voters(), tracker.left());
      if (!changed.isEmpty()) {
        tracker.report(
            "controllers",
            "the KRaft quorum has "
                + Quantities.count(plan.voters().size(), "voter")
                + " now ("
                + String.join(", ", changed)
                + ")");
      }
    }
  }

  /** Checks whether the quorum is dynamic, and brokers forward the requests that change it. */
  static boolean canChangeMembers(ClusterPlan plan) {
    return plan.usesKraft(NodeRole.BROKER)
        && plan.quorum()
            .find(QuorumPlan.Kraft.class)
            .filter(QuorumPlan.Kraft::canChange)
            .isPresent();
  }
}
