package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.Effect;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.step.replica.TemporaryReplicas;
import dev.slipway.kubernetes.internal.step.setting.SecondCopies;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Removes the second replicas that keep records while brokers without volumes restart. {@link
 * PreRestartActions} adds them.
 */
final class RemoveTemporaryReplicas implements DeploymentStep {

  @Override
  public Kind kind() {
    return Kind.SETTINGS;
  }

  @Override
  public Work inspect(ClusterInspection cluster) {
    Map<String, ChangeReason> topics = new TreeMap<>();
    SecondCopies.topics(cluster.recorded(StateField.SECOND_COPIES))
        .forEach(topic -> topics.put(topic, ChangeReason.LEFT_REPLICAS));
    if (restartsBrokersWithoutVolumes(cluster)) {
      Set<String> growing = AddReplicas.growing(cluster);
      cluster
          .read(
              NotCompared.Kind.INTERRUPTED_TOPICS,
              admin ->
                  new TemporaryReplicas(admin, cluster.throttle(), cluster.context().tracker())
                      .single(cluster.running().orElseThrow().brokerIds()))
          .orElse(List.of())
          .stream()
          .map(PartitionReplicas::topic)
          .filter(topic -> !growing.contains(topic))
          .forEach(topic -> topics.put(topic, ChangeReason.TEMPORARY_REPLICAS));
    }
    return Work.of(
        Kind.SETTINGS,
        "topics with one replica",
        topics.entrySet().stream()
            .map(topic ->
                ChangeItem.of(
                    Action.PATCH, ChangeSubject.topic(topic.getKey()), topic.getValue().of()))
            .toList());
  }

  private static boolean restartsBrokersWithoutVolumes(ClusterInspection cluster) {
    WorkloadPlan brokers = cluster.plan().workload(NodeRole.BROKER).orElseThrow();
    if (brokers.replicas() == 1 || !(brokers.spec().storage() instanceof StorageSpec.Ephemeral)) {
      return false;
    }
    RestartLosses restarts =
        new RestartLosses(
            cluster.difference().restarting(BrokerSettings.causingRestarts(cluster).keySet()),
            List.of(),
            cluster.stage().remaining(false));
    return brokers.nodes().stream().map(NodePlan::name).anyMatch(restarts::restarts);
  }

  @Override
  public boolean admits(Effect effect, Consent consent) {
    return TemporaryReplicas.removal(() -> consent.notes().read(StateField.SECOND_COPIES))
        .covers(effect);
  }

  @Override
  public void run(Rollout rollout) {
    if (!rollout.annotations().read(StateField.SECOND_COPIES).isEmpty()) {
      rollout.setTopics(Optional.empty());
      rollout.withAllBrokers(admin ->
          new TemporaryReplicas(admin, rollout.throttle(), rollout.context().tracker()).remove());
    }
  }
}
