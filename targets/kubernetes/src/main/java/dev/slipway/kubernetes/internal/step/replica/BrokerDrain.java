package dev.slipway.kubernetes.internal.step.replica;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.IncompleteOperationException;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.replica.ReplicaSpread;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.session.NameList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides whether brokers can be removed, and where their replicas go.
 *
 * @param next the plan without the brokers
 * @param added the topics that got more replicas when brokers were added, and may lose them again
 */
public record BrokerDrain(ClusterPlan next, List<Integer> leaving, Set<String> added) {
  private static final int MAX_PARTITIONS = 50;

  /**
   * Refuses a removal that can't be completed.
   *
   * @param partitions all partitions, without temporary replicas
   * @throws ApplyException with the reason
   */
  public void check(ClusterAdmin admin, List<PartitionReplicas> partitions) {
    Map<Integer, String> serving = admin.racks();
    Set<Integer> down = down(serving);
    check(serving, down.isEmpty() ? List.of() : admin.inSyncOnlyOn(down), partitions);
  }

  /**
   * Refuses a removal in this state of the cluster.
   *
   * @param serving the racks of the brokers that serve, by id
   * @param lost the partitions whose replicas in sync are all on brokers that are {@link #down}
   */
  void check(Map<Integer, String> serving, List<String> lost, List<PartitionReplicas> partitions) {
    requireServing(serving);
    requireReplicas(down(serving), lost);
    requireRacks(serving);
    requireCapacity(partitions);
  }

  /** Refuses a removal that overfills a remaining broker. */
  public void requireSpace(Transfer transfer) {
    transfer.requireSpace(next.name(), "the partitions of " + NameList.of("broker", leaving));
  }

  /** Returns the brokers to be removed that don't serve. */
  private Set<Integer> down(Map<Integer, String> serving) {
    Set<Integer> down = new TreeSet<>(leaving);
    down.removeAll(serving.keySet());
    return down;
  }

  /** Refuses topics of users if the only remaining broker is to restart without its records. */
  public void requireNoRecords(List<PartitionReplicas> partitions) {
    Set<String> topics =
        partitions.stream()
            .filter(partition -> !partition.isOfProbes() && !partition.isOfKafka())
            .map(PartitionReplicas::topic)
            .collect(Collectors.toCollection(TreeSet::new));
    if (!topics.isEmpty()) {
      throw new ApplyException(
          FailureCode.DATA_AT_RISK,
          context()
              + "the records of "
              + NameList.of("topic", topics)
              + " would be lost, since the only remaining broker has no volume and has to restart; nothing was changed\n"
              + "  fix: keep two brokers. If the records may be lost, delete these topics instead");
    }
  }

  /** Checks that the remaining brokers serve, since they receive replicas. */
  private void requireServing(Map<Integer, String> serving) {
    List<Integer> away =
        next.brokerIds().stream().filter(broker -> !serving.containsKey(broker)).toList();
    if (!away.isEmpty()) {
      throw new ApplyException(
          FailureCode.NODES_NOT_READY,
          context()
              + "no broker can be removed with "
              + NameList.of("broker", away)
              + " down, since partitions move to all remaining brokers; nothing was changed\n  fix: start the brokers that are down. Only if a broker's data is lost for good, delete its PersistentVolumeClaim and its pod, so that it starts empty");
    }
  }

  /** Checks that the partitions of brokers that are down can be copied from other brokers. */
  private void requireReplicas(Set<Integer> down, List<String> lost) {
    if (!lost.isEmpty()) {
      throw new ApplyException(
          FailureCode.DATA_AT_RISK,
          context()
              + "brokers to be removed are down ("
              + NameList.of("id", down)
              + "), and these partitions would be lost with them: "
              + ShortList.of(lost.stream().sorted().toList(), MAX_PARTITIONS)
              + " (no other broker has a replica in sync); nothing was changed\n  fix: start the brokers. If their data is gone and you accept the loss of records, elect other replicas with kafka-leader-election.sh --election-type unclean. Partitions without another replica lose all records; to bring them back empty, then delete the PersistentVolumeClaims and pods of these brokers");
    }
  }

  /**
   * Returns the racks that lose their last broker, unless each remaining one has a rack of its own.
   */
  static Set<String> emptiedRacks(Map<Integer, String> racks, List<Integer> remaining) {
    Set<String> kept = remaining.stream().map(racks::get).collect(Collectors.toSet());
    Set<String> emptied = new TreeSet<>(racks.values());
    emptied.removeIf(rack -> kept.contains(rack) || kept.size() == remaining.size());
    return emptied;
  }

  private void requireRacks(Map<Integer, String> serving) {
    Set<String> emptied = emptiedRacks(serving, next.brokerIds());
    if (next.spec().kafka().rackLabel().isPresent() && !emptied.isEmpty()) {
      throw new ApplyException(
          FailureCode.UNSUPPORTED_CHANGE,
          context()
              + "without "
              + NameList.of("broker", leaving)
              + ", "
              + NameList.of("rack", emptied)
              + " would have no broker ("
              + NameList.of(
                  serving.entrySet().stream()
                      .map(rack -> "broker " + rack.getKey() + " is in " + rack.getValue())
                      .toList())
              + ")"
              + "; nothing was changed\n  fix: remove fewer brokers, or first move a remaining broker to such a rack. A move deletes that broker's data, so each of its partitions needs a replica in sync on another broker. Then delete its PersistentVolumeClaim and its pod while only Kubernetes nodes of that rack are schedulable");
    }
  }

  private void requireCapacity(List<PartitionReplicas> partitions) {
    Map<String, Integer> crowded = new TreeMap<>();
    partitions.stream()
        .filter(partition -> !mayLoseReplicas(partition))
        .filter(partition -> partition.brokers().size() > next.brokers().size())
        .forEach(
            partition -> crowded.merge(partition.topic(), partition.brokers().size(), Math::max));
    if (!crowded.isEmpty()) {
      throw new ApplyException(
          FailureCode.UNSUPPORTED_CHANGE,
          context()
              + "topics have more replicas than there would be brokers; nothing was changed\n"
              + crowded.entrySet().stream()
                  .map(topic ->
                      "  - "
                          + topic.getKey()
                          + ": "
                          + topic.getValue()
                          + " (expected: at most "
                          + next.brokers().size()
                          + ")\n")
                  .collect(Collectors.joining())
              + "  fix: keep as many brokers as these topics have replicas, or reduce the replication factor of these topics in a separate change, before you remove brokers. Their min.insync.replicas must stay below it");
    }
  }

  /**
   * Checks whether a partition may lose replicas when brokers are removed. This applies if the
   * specification doesn't set the number of replicas, so that it depends on the number of brokers.
   */
  private boolean mayLoseReplicas(PartitionReplicas partition) {
    return partition.isOfProbes() || partition.isOfKafka() || added.contains(partition.topic());
  }

  /**
   * Returns the partitions that have to change, so that all replicas are on the remaining brokers.
   *
   * @param serving the racks of the brokers that serve, by id
   * @throws IncompleteOperationException if a remaining broker doesn't serve
   */
  public List<PartitionReplicas> moves(
      List<PartitionReplicas> partitions, Map<Integer, String> serving) {
    Map<Integer, String> stay = new TreeMap<>(serving);
    stay.keySet().removeAll(leaving);
    if (stay.size() < next.brokers().size()) {
      throw new IncompleteOperationException(
          stay.size()
              + " of "
              + next.brokers().size()
              + " remaining brokers are online, and not all partitions have moved");
    }
    return ReplicaSpread.drained(partitions, stay, this::mayLoseReplicas);
  }

  private String context() {
    return "Cluster '" + next.name() + "': ";
  }
}
