package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.layout.NodeStorage;
import dev.slipway.core.internal.protocol.LogEnd;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.write.ExtendedAdmin;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.replica.PartitionReplicas;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.await.NodeDiagnosis;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.planning.VolumeSpread;
import dev.slipway.kubernetes.internal.pods.PodHealth;
import dev.slipway.kubernetes.internal.pods.PodWatch;
import dev.slipway.kubernetes.internal.pods.WaitingBroker;
import dev.slipway.kubernetes.internal.replica.LeaderChoice;
import dev.slipway.kubernetes.internal.session.PagedList;
import dev.slipway.kubernetes.internal.session.PodNames;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import dev.slipway.kubernetes.internal.session.TargetContext;
import dev.slipway.kubernetes.internal.write.Acceptance;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Elects the replica with the latest records of each partition that has lost its last replica in
 * sync.
 */
public final class PartitionRecovery {
  private static final String PURPOSE = "a recovery of partitions";
  private static final int MAX_NAMES = 10;

  private PartitionRecovery() {}

  /** Elects the leaders under the Lease, and returns the names of their partitions. */
  public static List<String> run(TargetContext target) {
    ProgressTracker tracker = target.begin();
    return Call.withPlan(
        target,
        target.request(PURPOSE).accepting(Acceptance.of(KafkaWrite.Kind.UNCLEAN_ELECTION)),
        tracker,
        (call, plan) -> elect(call, plan, tracker));
  }

  private static List<String> elect(
      TargetContext target, ClusterPlan plan, ProgressTracker tracker) {
    try (KubernetesAccess access = new KubernetesAccess(target, plan);
        PodWatch watch = PodWatch.ofPods(target.client(), plan.name(), PodNames.namespaces(plan));
        ClusterAdmin admin = access.admin()) {
      Map<Integer, WaitingBroker> waiting =
          new NodeDiagnosis(target.client(), plan, access, watch).emptyBrokers().waiting();
      Set<Integer> withData = withData(target, plan, watch);
      withData.removeAll(waiting.keySet());
      List<PartitionReplicas> partitions =
          admin.replicas().leaderless().stream()
              .filter(partition -> partition.brokers().size() > 1)
              .toList();
      Map<Integer, String> errors = new HashMap<>();
      LeaderChoice choice =
          LeaderChoice.of(
              partitions, withData, waiting, readEnds(partitions, withData, access, errors));
      List<String> unread = new ArrayList<>();
      choice
          .undecided()
          .forEach((broker, own) ->
              unread.add(
                  "broker %d may have the latest records of %s, but its logs can't be read: %s"
                      .formatted(
                          broker,
                          ShortList.of(
                              own.stream().map(PartitionReplicas::name).toList(), MAX_NAMES),
                          errors.get(broker))));
      List<String> stuck = new ArrayList<>();
      LeaderChoice.waitingForEachOther(partitions, waiting)
          .forEach((broker, own) ->
              stuck.add("broker " + broker + " waits for " + ShortList.of(own, MAX_NAMES)));
      Map<PartitionReplicas, Integer> leaders = choice.leaders();
      admin.replicas().electUnclean(leaders);
      List<String> names = leaders.keySet().stream().map(PartitionReplicas::name).sorted().toList();
      tracker.report(
          "partitions",
          names.isEmpty()
              ? "no leader was elected"
                  + (unread.isEmpty() && stuck.isEmpty()
                      ? ", since no offline partition has a usable replica"
                      : "")
              : "leaders were elected for " + ShortList.of(names, MAX_NAMES));
      reportOpenTransactions(admin, leaders.keySet(), tracker);
      if (!unread.isEmpty()) {
        throw new NotReadyException(
            FailureCode.NODES_NOT_READY,
            "Cluster '"
                + plan.name()
                + "': no leader was elected for some partitions"
                + ShortList.lines("\n  - ", unread, MAX_NAMES)
                + "\n  fix: start these brokers, or remove the cause of their errors, and call recoverPartitions() again. Keep their volumes, which may have the only copy of these records. If a volume is lost, diagnose() names it",
            List.of());
      }
      if (!stuck.isEmpty()) {
        throw new NotReadyException(
            FailureCode.NODES_NOT_READY,
            "Cluster '"
                + plan.name()
                + "': brokers with outdated volumes wait for each other, since each may have the latest records of a partition that another one lacks"
                + ShortList.lines("\n  - ", stuck, MAX_NAMES)
                + "\n  fix: choose one of these brokers, and elect leaders for the partitions that it waits for with kafka-leader-election.sh --election-type unclean. This loses the records of these partitions that the elected replicas lack. When that broker has started, call recoverPartitions() again",
            List.of());
      }
      return names;
    } catch (IllegalStateException e) {
      throw new NotReadyException(
          FailureCode.TIMED_OUT,
          "Cluster '"
              + plan.name()
              + "': not all partitions are recovered: "
              + e.getMessage()
              + "\n  fix: call recoverPartitions() again to continue",
          List.of(),
          e);
    }
  }

  /** Returns the brokers that have a pod or a volume. */
  private static Set<Integer> withData(TargetContext target, ClusterPlan plan, PodWatch watch) {
    List<PersistentVolumeClaim> claims =
        PagedList.of(
            target
                .client()
                .persistentVolumeClaims()
                .inNamespace(PodNames.namespace(plan, NodeRole.BROKER)));

    return plan.brokers().stream()
        .filter(broker ->
            !(NodeStorage.of(plan.spec().kafka()) instanceof StorageSpec.Persistent)
                || VolumeSpread.hasVolume(broker.name(), claims.stream())
                || Optional.ofNullable(watch.pods().get(broker.name()))
                    .filter(pod -> PodHealth.runs(pod) && !pod.isMarkedForDeletion())
                    .isPresent())
        .map(BrokerPlan::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Reads the ends of the logs by broker, and adds the error of each broker that doesn't respond.
   */
  private static Map<Integer, Map<PartitionReplicas, LogEnd>> readEnds(
      List<PartitionReplicas> partitions,
      Set<Integer> brokers,
      KubernetesAccess access,
      Map<Integer, String> errors) {
    Map<Integer, Map<PartitionReplicas, LogEnd>> ends = new HashMap<>();
    for (int broker : brokers) {
      List<PartitionReplicas> own =
          partitions.stream().filter(partition -> partition.brokers().contains(broker)).toList();
      Map<PartitionReplicas, LogEnd> read = new HashMap<>();
      ends.put(broker, read);
      try {
        if (!own.isEmpty()) {
          access.nodes().readLogEnds(broker, own, read::put);
        }
      } catch (IOException e) {
        errors.put(broker, e.toString());
      }
    }
    return ends;
  }

  /** Names the transactions whose end an elected replica may lack. */
  private static void reportOpenTransactions(
      ClusterAdmin admin, Set<PartitionReplicas> elected, ProgressTracker tracker) {
    List<String> open =
        admin instanceof ExtendedAdmin own ? own.openTransactions(elected) : List.of();
    if (!open.isEmpty()) {
      tracker.warn(
          "partitions",
          "transactions are open in recovered partitions, and consumers with read_committed stop at them:"
              + ShortList.lines("\n  - ", open, MAX_NAMES)
              + "\n  fix: wait for transaction.max.timeout.ms, by default 15 minutes. Consumers with read_committed skip the records of an aborted transaction, even if it was committed in other partitions. If you accept that, end those that kafka-transactions.sh find-hanging then reports with its command abort");
    }
  }
}
