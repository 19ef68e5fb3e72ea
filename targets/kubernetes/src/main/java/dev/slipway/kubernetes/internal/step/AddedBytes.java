package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.step.apply.VolumeMoves;
import dev.slipway.kubernetes.internal.step.replica.BrokerVolumes;
import dev.slipway.kubernetes.internal.step.replica.Transfer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The bytes that brokers receive when topics get more replicas, in {@link AddReplicas} and in
 * {@link UpdateTopics} together.
 */
record AddedBytes(Transfer transfer) {
  /** The settings of brokers for which existing topics get more replicas. */
  private static final List<String> SETTINGS =
      Stream.concat(
              Stream.of("min.insync.replicas", "default.replication.factor"),
              PartitionReplicas.OF_KAFKA.values().stream())
          .toList();

  static Transfer of(ClusterInspection cluster) {
    return cluster.once(AddedBytes.class, () -> new AddedBytes(read(cluster))).transfer();
  }

  private static Transfer read(ClusterInspection cluster) {
    if (cluster.started().filter(running -> mayGrow(cluster, running)).isEmpty()) {
      return Transfer.NONE;
    }
    Map<String, Integer> replicas = AddReplicas.moreReplicas(cluster);
    Transfer transfer =
        replicas.isEmpty()
            ? Transfer.NONE
            : cluster
                .read(
                    NotCompared.Kind.TOPICS,
                    admin -> plannedVolumes(cluster).transfer(admin, cluster.goal(), replicas))
                .orElse(Transfer.NONE);
    transfer.unchecked().ifPresent(text -> cluster.context().tracker().warn("replicas", text));
    return transfer;
  }

  /** Spares most deployments the comparison of all topics, which is slow. */
  private static boolean mayGrow(ClusterInspection cluster, ClusterPlan running) {
    ClusterPlan goal = cluster.goal();
    if (goal.brokers().size() > running.brokers().size()
        || !settings(goal).equals(settings(running))) {
      return true;
    }
    Map<String, Integer> before = new HashMap<>();
    running.topics().forEach(topic -> before.put(topic.name(), topic.replicas()));
    Map<String, Set<String>> raised = new HashMap<>();
    goal.topics().stream()
        .filter(topic ->
            topic.replicasAsked() && topic.replicas() > before.getOrDefault(topic.name(), 1))
        .forEach(topic -> raised.put(topic.name(), Set.of()));
    return !raised.isEmpty()
        && cluster
            .read(NotCompared.Kind.TOPICS, admin -> !admin.topics(raised).isEmpty())
            .orElse(false);
  }

  private static List<Optional<String>> settings(ClusterPlan plan) {
    return SETTINGS.stream().map(plan.brokers().get(0).config()::value).toList();
  }

  /**
   * Returns the volumes at the time of these steps, when they are created, enlarged or replaced.
   */
  private static BrokerVolumes plannedVolumes(ClusterInspection cluster) {
    BrokerVolumes kept =
        MoveVolumes.ofBrokers(cluster).isPresent()
            ? new BrokerVolumes(Map.of(), false)
            : cluster.brokerVolumes();
    return cluster.renderedGoal().set(NodeRole.BROKER).stream()
        .flatMap(set -> set.getSpec().getVolumeClaimTemplates().stream())
        .findFirst()
        .map(template -> kept.atLeast(cluster.goal().brokerIds(), VolumeMoves.bytes(template)))
        .orElse(kept);
  }
}
