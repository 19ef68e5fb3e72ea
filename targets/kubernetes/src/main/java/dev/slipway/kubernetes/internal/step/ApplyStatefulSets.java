package dev.slipway.kubernetes.internal.step;

import static java.util.stream.Collectors.partitioningBy;

import dev.slipway.core.internal.plan.QuorumMembers;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.pods.BrokerShutdown;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.difference.Scaling;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.internal.step.preflight.ForeignObjectReader;
import dev.slipway.kubernetes.internal.step.preflight.RetainedVolumeCheck;
import dev.slipway.kubernetes.internal.step.preflight.StorageClassCheck;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies the StatefulSets of the metadata quorum and of the brokers. Returns when every pod serves
 * or has to restart for a new configuration. Nodes that are to be removed end here, except
 * ZooKeeper servers.
 */
final class ApplyStatefulSets implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.WORKLOADS;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return DeploymentSteps.objects(Kind.WORKLOADS, difference);
  }

  /** Refuses volumes that may have the data of another cluster. */
  @Override
  public void require(ClusterInspection cluster) {
    Difference difference = cluster.difference();
    new ForeignObjectReader(cluster.context().client())
        .requireKnownVolumes(difference.rendered(), difference.observed());
    RetainedVolumeCheck.check(difference.rendered(), difference.observed());
  }

  /** Refuses new claims whose class is missing. The class may still be installed. */
  @Override
  public List<Refusal> refusals(ClusterInspection cluster) {
    DeployContext context = cluster.context();
    Map<HasMetadata, String> without =
        new ForeignObjectReader(context.client())
            .withoutStorageClass(
                cluster.difference(), warning -> context.tracker().warn("volumes", warning));
    return without.isEmpty()
        ? List.of()
        : List.of(
            new Refusal(
                Refusal.items(ChangeReason.DESCRIBED, without),
                StorageClassCheck.failure(cluster.plan().name(), without)));
  }

  @Override
  public void run(Rollout rollout) {
    DeployContext context = rollout.context();
    Difference difference = rollout.difference();
    rollout.access().updatePlan(rollout.plan());
    PodOperations pods = rollout.pods();
    // Kafka may have assigned partitions of new topics to these brokers since they were drained.
    rollout.decommission().drain();
    ControllerRemoval.of(difference)
        .removeMembers(
            rollout.access(), pods.watch()::isReady, context.requests(), context.tracker());
    List<HasMetadata> workloads =
        ZooKeeperServerRemoval.of(difference).kept(difference.of(Kind.WORKLOADS));
    if (startsControllersFirst(rollout.plan(), difference.pods().keySet())) {
      String brokers = Ownership.named(difference.rendered().set(NodeRole.BROKER).orElseThrow());
      Map<Boolean, List<HasMetadata>> ofBrokers =
          workloads.stream().collect(partitioningBy(set -> Ownership.named(set).equals(brokers)));
      context.applier().apply(ofBrokers.getOrDefault(false, List.of()));
      RestartPods.replaceIdle(rollout);
      context.tracker().report("await", "the brokers start when the controllers are ready");
      pods.readiness()
          .awaitReadyOrOutdated(
              PodNames.nodes(rollout.plan(), NodeRole.CONTROLLER), pods.outdated());
      workloads = ofBrokers.getOrDefault(true, List.of());
    }
    stopRemovedBrokers(rollout);
    context.applier().apply(workloads);
    SpreadRelaxation.run(rollout);
    difference.volumeMoves().open().forEach(move -> new MovePlacement(rollout, move).begin());
    RestartPods.replaceIdle(rollout);
    rollout.decommission().awaitTermination(rollout.access(), pods.watch());
    context.tracker().report("apply", "the StatefulSets are applied");
    RestartPods.awaitOthers(rollout);
    if (rollout.plan().quorum() instanceof QuorumPlan.Kraft kraft
        && QuorumMembers.areChanging(kraft)) {
      addControllers(kraft.voters().size(), rollout);
    }
  }

  private static void stopRemovedBrokers(Rollout rollout) {
    Scaling scaling = rollout.difference().scaling();
    Map<String, Pod> pods = rollout.pods().watch().pods();
    new BrokerShutdown(rollout.context().writer(), rollout.plan(), rollout.context().tracker())
        .beforeDeletion(
            scaling.leaving().stream()
                .flatMap(broker -> Stream.ofNullable(pods.get(scaling.pod(broker))))
                .toList());
  }

  /**
   * Checks whether the brokers must not start before the quorum has elected a lasting leader. Other
   * brokers start together with their quorum and wait for it.
   *
   * <p>A broker learns the members of a dynamic quorum from the first records of the metadata log.
   * If it fetches them from a leader that is replaced before they are committed, it truncates its
   * log, and Kafka skips the new records at the same offsets. The broker then finds no controller.
   *
   * @param existing the names of the cluster's pods
   */
  static boolean startsControllersFirst(ClusterPlan plan, Set<String> existing) {
    return plan.quorum() instanceof QuorumPlan.Kraft kraft
        && !kraft.controllers().isEmpty()
        && kraft.members().size() > 1
        && PodNames.nodes(plan, NodeRole.BROKER).stream().noneMatch(existing::contains);
  }

  /**
   * Makes new controllers members of the quorum. This happens before any restart, since the only
   * member may have no volume. The configuration lists all members first: a controller that starts
   * without data and with an incomplete list would begin a quorum of its own.
   */
  private static void addControllers(int members, Rollout rollout) {
    DeployContext context = rollout.context();

    context.planner().setQuorumMembers(members);
    RenderedPlan next = context.planner().next().rendered();
    ApplyConfiguration.write(context.reader().read(next), context);
    context
        .tracker()
        .report("controllers", "the quorum will have " + Quantities.count(members, "voter"));
    ControllerRemoval.of(rollout.difference())
        .updateMembers(rollout.access(), context.requests(), context.tracker());
  }
}
