package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.layout.NodeStorage;
import dev.slipway.core.internal.protocol.LogEnd;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.pods.PodWatch;
import dev.slipway.kubernetes.internal.call.pods.WaitingBroker;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.step.await.NodeDiagnosis;
import dev.slipway.kubernetes.internal.step.planning.VolumeSpread;
import dev.slipway.kubernetes.internal.step.replica.LeaderChoice;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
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
  public static List<String> run(TargetContext target, Optional<String> approval) {
    ProgressTracker tracker = target.begin();
    return Call.withPlan(
        target,
        target.request(PURPOSE).accepting(Acceptance.of(KafkaWrite.Kind.UNCLEAN_ELECTION)),
        tracker,
        (call, plan) ->
            withElection(
                call,
                plan,
                (election, admin) -> {
                  approval
                      .filter(any -> !election.names().isEmpty())
                      .ifPresent(
                          given -> Approvals.requireSame(plan.name(), given, election.changes()));
                  return elect(election, admin, tracker);
                }));
  }

  /** Returns the elections that {@link #run} would make, without making them. */
  public static ChangeSet changes(TargetContext target, ClusterPlan plan) {
    RunningBrokers.requireAny(target, plan);
    return withElection(
        target,
        plan,
        (election, admin) -> {
          if (election.names().isEmpty()) {
            election.requireComplete();
            election.requireNoneOffline();
          }
          return election.changes();
        });
  }

  private static List<String> elect(
      PlannedElection election, ClusterAdmin admin, ProgressTracker tracker) {
    admin.electUnclean(election.choice().leaders());
    List<String> names = election.names();
    tracker.report(
        "partitions",
        names.isEmpty()
            ? "no leader was elected"
                + (election.isComplete() ? ", since no offline partition has a usable replica" : "")
            : "leaders were elected for " + ShortList.of(names, MAX_NAMES));
    reportOpenTransactions(admin, election.choice().leaders().keySet(), tracker);
    election.requireComplete();
    return names;
  }

  /** Reads the replicas of the offline partitions, and passes their election to some work. */
  private static <T> T withElection(
      TargetContext target, ClusterPlan plan, BiFunction<PlannedElection, ClusterAdmin, T> work) {
    try (KubernetesAccess access = new KubernetesAccess(target, plan);
        PodWatch watch = PodWatch.ofPods(target.client(), plan.name(), PodNames.namespaces(plan));
        ClusterAdmin admin = access.admin()) {
      Map<Integer, WaitingBroker> waiting =
          new NodeDiagnosis(target.client(), plan, access, watch).emptyBrokers().waiting();
      Set<Integer> withData = withData(target, plan, watch);
      withData.removeAll(waiting.keySet());
      List<PartitionReplicas> offline = admin.leaderless();
      // KRaft can leave a single replica on a new volume offline until it next balances the
      // leaders.
      Set<Integer> ready =
          plan.brokers().stream()
              .filter(broker -> watch.isReady(broker.name()))
              .map(BrokerPlan::id)
              .collect(Collectors.toSet());
      List<PartitionReplicas> partitions =
          offline.stream()
              .filter(partition ->
                  partition.brokers().size() > 1 || ready.containsAll(partition.brokers()))
              .toList();
      Map<Integer, String> errors = new HashMap<>();
      Map<Integer, Map<PartitionReplicas, LogEnd>> ends =
          readEnds(partitions, withData, access, errors);
      return work.apply(
          new PlannedElection(
              target.cluster(),
              offline,
              LeaderChoice.of(partitions, withData, waiting, ends),
              ends,
              errors,
              LeaderChoice.waitingForEachOther(partitions, waiting)),
          admin);
    } catch (KafkaRequestException e) {
      throw new NotReadyException(
          e.code(),
          "Cluster '"
              + plan.name()
              + "': not all partitions are recovered: "
              + e.getMessage()
              + "\n  fix: run "
              + Operation.RECOVER
              + " again to continue",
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
    List<String> open = admin.openTransactions(elected);
    if (!open.isEmpty()) {
      tracker.warn(
          "partitions",
          "transactions are open in recovered partitions, and consumers with read_committed stop at them:"
              + ShortList.lines("\n  - ", open, MAX_NAMES)
              + "\n  fix: wait for transaction.max.timeout.ms, by default 15 minutes. Consumers with read_committed skip the records of an aborted transaction, even if it was committed in other partitions. If you accept that, end those that kafka-transactions.sh find-hanging then reports with its command abort");
    }
  }
}
