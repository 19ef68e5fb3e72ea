package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.protocol.LogEnd;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeDigest;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.step.replica.LeaderChoice;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The leaders that a recovery elects, and the reasons why other partitions get none.
 *
 * @param offline all partitions without a leader
 * @param ends the ends of the logs that could be read, by broker
 * @param errors the reasons why the logs of other brokers couldn't be read
 * @param waiting the brokers that wait for each other, with the partitions that they lack
 */
record PlannedElection(
    ClusterRef cluster,
    List<PartitionReplicas> offline,
    LeaderChoice choice,
    Map<Integer, Map<PartitionReplicas, LogEnd>> ends,
    Map<Integer, String> errors,
    Map<Integer, List<String>> waiting) {
  private static final int MAX_NAMES = 10;

  /** Returns the names of the partitions that get a leader. */
  List<String> names() {
    return choice.leaders().keySet().stream().map(PartitionReplicas::name).sorted().toList();
  }

  /** Returns the elections, with an approval for these leaders and the ends of their logs. */
  ChangeSet changes() {
    List<ChangeItem> elections =
        choice.leaders().entrySet().stream()
            .sorted(Map.Entry.comparingByKey(Comparator.comparing(PartitionReplicas::name)))
            .map(leader -> election(leader.getKey(), leader.getValue()))
            .toList();
    if (elections.isEmpty()) {
      return ChangeSet.NONE;
    }
    List<ChangeStep> steps = List.of(new ChangeStep(Step.Kind.ELECT, "", elections));
    return ChangeSet.of(steps, List.of(ChangeRisk.ofChanges(RiskCode.UNCLEAN_ELECTION, elections)))
        .withApproval(ChangeDigest.of(Stream.of(cluster.namespace(), cluster.name()), steps));
  }

  private ChangeItem election(PartitionReplicas partition, int leader) {
    LogEnd end = Objects.requireNonNull(ends.getOrDefault(leader, Map.of()).get(partition));
    return ChangeItem.of(
        Action.PATCH,
        new ChangeSubject.Named(partition.topic(), "Partition " + partition.name()),
        ChangeReason.ELECTED.of(leader, end.offset()));
  }

  /** Checks whether each partition with a usable replica gets a leader. */
  boolean isComplete() {
    return choice.undecided().isEmpty() && waiting.isEmpty();
  }

  /** Throws if a partition has no leader. Call it if none can be elected. */
  void requireNoneOffline() {
    if (!offline.isEmpty()) {
      throw new NotReadyException(
          FailureCode.NODES_NOT_READY,
          cluster.prefix()
              + "these partitions have no leader, and no other replica can be elected: "
              + ShortList.of(
                  offline.stream().map(PartitionReplicas::name).sorted().toList(), MAX_NAMES)
              + "\n  fix: start the brokers that have their replicas. "
              + Operation.DIAGNOSE
              + " names lost volumes",
          List.of());
    }
  }

  /** Throws unless the election is complete. */
  void requireComplete() {
    List<String> unread =
        choice.undecided().entrySet().stream()
            .map(broker ->
                "broker %d may have the latest records of %s, but its logs can't be read: %s"
                    .formatted(
                        broker.getKey(),
                        ShortList.of(
                            broker.getValue().stream().map(PartitionReplicas::name).toList(),
                            MAX_NAMES),
                        errors.get(broker.getKey())))
            .toList();
    List<String> stuck =
        waiting.entrySet().stream()
            .map(broker ->
                "broker "
                    + broker.getKey()
                    + " waits for "
                    + ShortList.of(broker.getValue(), MAX_NAMES))
            .toList();
    if (!unread.isEmpty()) {
      throw new NotReadyException(
          FailureCode.NODES_NOT_READY,
          "Cluster '"
              + cluster.name()
              + "': no leader was elected for some partitions"
              + ShortList.lines("\n  - ", unread, MAX_NAMES)
              + "\n  fix: start these brokers, or remove the cause of their errors, and run "
              + Operation.RECOVER
              + " again. Keep their volumes, which may have the only copy of these records. If a volume is lost, "
              + Operation.DIAGNOSE
              + " names it",
          List.of());
    }
    if (!stuck.isEmpty()) {
      throw new NotReadyException(
          FailureCode.NODES_NOT_READY,
          "Cluster '"
              + cluster.name()
              + "': brokers with outdated volumes wait for each other, since each may have the latest records of a partition that another one lacks"
              + ShortList.lines("\n  - ", stuck, MAX_NAMES)
              + "\n  fix: choose one of these brokers, and elect leaders for the partitions that it waits for with kafka-leader-election.sh --election-type unclean. This loses the records of these partitions that the elected replicas lack. When that broker has started, run "
              + Operation.RECOVER
              + " again",
          List.of());
    }
  }
}
