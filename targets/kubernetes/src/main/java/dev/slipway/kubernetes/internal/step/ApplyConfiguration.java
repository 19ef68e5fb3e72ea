package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.pods.PodWatch;
import dev.slipway.kubernetes.internal.call.session.ExemptNodes;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.session.UnfinishedMarker;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.UnappliedChange;
import dev.slipway.kubernetes.internal.call.state.Unfinished;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.render.image.DataValidation;
import dev.slipway.kubernetes.internal.step.apply.NodeRacks;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.difference.FirstStarts;
import dev.slipway.kubernetes.internal.step.planning.ZooKeeperResizer;
import dev.slipway.kubernetes.internal.step.restart.LeaderHandover;
import dev.slipway.kubernetes.internal.step.setting.KeptVolumes;
import dev.slipway.kubernetes.internal.step.setting.TopicSettings;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Applies configuration files, service accounts and policies. Running pods use new files when they
 * restart. If the ZooKeeper leader is to be removed, it is restarted first, so that another server
 * leads.
 */
final class ApplyConfiguration implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.OBJECTS;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return DeploymentSteps.objects(Kind.OBJECTS, difference);
  }

  @Override
  public Work inspect(ClusterInspection cluster) {
    return Work.of(changes(cluster.difference()))
        .and(
            Work.of(
                Kind.OBJECTS,
                "for racks",
                NodeRacks.of(cluster.context().target(), cluster.goal())
                    .filter(racks -> cluster.deployed().isPresent())
                    .map(NodeRacks::changes)
                    .orElse(List.of())));
  }

  @Override
  public void require(ClusterInspection cluster) {
    NodeRacks.of(cluster.context().target(), cluster.plan()).ifPresent(NodeRacks::requirePossible);
  }

  @Override
  public void run(Rollout rollout) {
    ZooKeeperServerRemoval leaving = ZooKeeperServerRemoval.of(rollout.difference());
    if (!leaving.pods().isEmpty()) {
      handOverLeadership(leaving, rollout);
    }
    write(rollout.difference(), rollout.context());
  }

  /** Makes one of the remaining ZooKeeper servers the leader. */
  private static void handOverLeadership(ZooKeeperServerRemoval leaving, Rollout rollout) {
    DeployContext context = rollout.context();
    ClusterPlan allServers = context.planner().withServers(leaving.there(), rollout.plan());
    try (KubernetesAccess access = new KubernetesAccess(context.target(), allServers);
        PodWatch watch =
            PodWatch.ofPods(context.client(), allServers.name(), PodNames.namespaces(allServers))) {
      new LeaderHandover(access, watch, context.tracker()).run(context.writer(), leaving.pods());
    }
  }

  /**
   * Applies the objects. Files may already contain values that running brokers get only in a later
   * step. So it first stores in annotations what later steps need of the previous state.
   */
  static void write(Difference difference, DeployContext context) {
    ClusterPlan plan = difference.rendered().plan();
    KubernetesWriter writer = context.writer();
    if (difference.changesListeners()) {
      context.listeners().keepCurrentListeners(plan);
    }
    StateStore notes = context.target().state();
    difference.settings().recordRemovedSettings(notes);
    Optional<ClusterSpec> deployed =
        difference.observed().spec(plan.name(), context.target().providers());
    if (plan.brokers().size() > 1
        && deployed.filter(before -> before.kafka().brokers() == 1).isPresent()) {
      notes.write(StateField.FROM_ONE_BROKER, true);
    }
    deployed.ifPresent(before -> TopicSettings.recordRemovedSettings(before, plan, notes));
    boolean changesKafka =
        deployed
            .map(ClusterSpec::kafka)
            .filter(before ->
                !before.version().equals(plan.spec().kafka().version())
                    || !before.image().equals(plan.spec().kafka().image()))
            .isPresent();
    if (plan.quorum() instanceof QuorumPlan.Kraft
        && (changesKafka || context.target().options().transition().holdsBeforeFinalizing())) {
      deployed.ifPresent(before -> FinalizeUpgrade.recordFeatures(before, notes));
    }
    FinalizeUpgrade.recordHold(
        plan, context.target().options().transition().holdsBeforeFinalizing(), notes);
    Set<UnappliedChange> requested = notes.admission().unappliedChanges();
    notes.write(StateField.REQUESTED, requested);
    ZooKeeperResizer.begin(plan.spec(), deployed, notes);
    StateWriter.of(context).applyObjects(difference, context.approval());
    if (deployed.isEmpty()) {
      // The marker of a new state changes its field manager, so that the next apply keeps it.
      notes.write(
          StateField.UNFINISHED, Optional.of(Unfinished.ofNewCluster(true, context.approval())));
      difference.settings().recordRemovedSettings(notes);
      notes.write(StateField.REQUESTED, requested);
      new UnfinishedMarker(writer, plan).set();
    }
    KeptVolumes.forget(writer, difference.observed(), difference.rendered(), notes);
    NodeRacks.of(context.target(), plan).ifPresent(NodeRacks::update);
    BrokersWithData.keep(writer, difference);
    if (deployed.isPresent() && plan.quorum() instanceof QuorumPlan.Kraft) {
      notes
          .read(StateField.FEATURES)
          .ifPresent(features -> ReleaseVersion.write(writer, plan, features.version()));
    }
    for (WorkloadPlan nodes : DataValidation.of(plan)) {
      FirstStarts.exempt(nodes, difference.observed())
          .ifPresent(new ExemptNodes(writer, nodes)::write);
    }
  }
}
