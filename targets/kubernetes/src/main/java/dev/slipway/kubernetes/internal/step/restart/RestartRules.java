package dev.slipway.kubernetes.internal.step.restart;

import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides about the restarts of nodes that don't serve, which no {@link RestartPolicy} orders.
 *
 * @param serves checks by name whether the pod of a node serves
 * @param mayRecover checks by name whether a pod has served, and still runs
 */
record RestartRules(WorkloadPlan workload, Predicate<String> serves, Predicate<String> mayRecover) {
  /** Returns those nodes that neither serve, nor are needed, nor are used by Kafka. */
  List<NodePlan> idle(List<NodePlan> nodes, Set<Integer> registered) {
    return nodes.stream()
        .filter(node ->
            !serves.test(node.name()) && !mayBeNeeded(node) && !registered.contains(node.id()))
        .toList();
  }

  /** Checks whether a restart would lose data of a node that may recover without one. */
  boolean mayBeNeeded(NodePlan node) {
    return workload.spec().storage() instanceof StorageSpec.Ephemeral
        && mayRecover.test(node.name());
  }

  /**
   * Returns the ids of the brokers that run without being ready, in a cluster that has a ready one.
   */
  Set<Integer> mayBeRegistered(List<NodePlan> nodes, Map<String, Pod> pods) {
    boolean isInUse = workload.role() == NodeRole.BROKER && serving() > 0;
    return nodes.stream()
        .filter(node ->
            isInUse
                && !serves.test(node.name())
                && Optional.ofNullable(pods.get(node.name())).filter(PodHealth::runs).isPresent())
        .map(NodePlan::id)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Checks whether enough nodes serve for the workload to be available. */
  boolean canServe() {
    return serving() >= workload.minAvailable();
  }

  private long serving() {
    return workload.nodes().stream().filter(node -> serves.test(node.name())).count();
  }

  /** Checks whether a broker has the only replica of a partition that users write to. */
  static boolean hasOnlyReplica(NodePlan broker, List<PartitionReplicas> partitions) {
    return partitions.stream()
        .filter(partition -> !partition.isOfProbes())
        .anyMatch(partition -> partition.brokers().equals(List.of(broker.id())));
  }
}
