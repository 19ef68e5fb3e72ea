package dev.slipway.strimzi;

import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.replica.PartitionReplicas;
import dev.slipway.core.replica.ReplicaAdmin;
import dev.slipway.core.replica.ReplicaSpread;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Moves all partitions away from brokers that are to be removed. The operator removes only empty
 * ones.
 */
record Drain(ClusterAdmin admin, ClusterPlan next, List<Integer> leaving, ProgressTracker tracker) {
  /**
   * Moves the partitions, also those of topics that are created meanwhile.
   *
   * @throws ApplyException if a topic has more replicas than there would be brokers, or a broker is
   *     down
   */
  void run() {
    ReplicaAdmin replicas = admin.replicas();
    for (List<PartitionReplicas> moves = moves(replicas);
        !moves.isEmpty();
        moves = moves(replicas)) {
      replicas.place(
          moves,
          tracker.left(),
          left ->
              tracker.report("drain", "partitions to move from brokers " + leaving + ": " + left));
    }
    tracker.report("drain", "brokers " + leaving + " have no partitions");
  }

  /** Returns the moves that remain, or refuses the removal. */
  List<PartitionReplicas> moves(ReplicaAdmin replicas) {
    return moves(next, leaving, replicas.racks(), replicas.partitions());
  }

  static List<PartitionReplicas> moves(
      ClusterPlan next,
      List<Integer> leaving,
      Map<Integer, String> racks,
      List<PartitionReplicas> partitions) {
    String context = Names.of(next.spec()).context() + "brokers " + leaving + " can't be removed: ";
    Map<Integer, String> staying = new TreeMap<>(racks);
    staying.keySet().removeAll(leaving);
    if (staying.size() < next.brokers().size()) {
      throw new ApplyException(
          FailureCode.NODES_NOT_READY,
          context
              + "only "
              + staying.keySet()
              + " of the others serve (expected: "
              + next.brokerIds()
              + ")\n  fix: deploy again when they do");
    }

    Predicate<PartitionReplicas> mayLoseReplicas =
        partition -> partition.isOfKafka() || partition.isOfProbes();
    List<String> tooLarge =
        partitions.stream()
            .filter(partition -> partition.brokers().size() > staying.size())
            .filter(mayLoseReplicas.negate())
            .map(PartitionReplicas::topic)
            .distinct()
            .sorted()
            .toList();
    if (!tooLarge.isEmpty()) {
      throw new ApplyException(
          FailureCode.UNSUPPORTED_CHANGE,
          context
              + "the topics "
              + ShortList.of(tooLarge, 10)
              + " have more replicas (expected: at most "
              + staying.size()
              + ")\n  fix: keep as many brokers, or reduce the replicas of these topics first");
    }
    return ReplicaSpread.drained(partitions, staying, mayLoseReplicas);
  }
}
