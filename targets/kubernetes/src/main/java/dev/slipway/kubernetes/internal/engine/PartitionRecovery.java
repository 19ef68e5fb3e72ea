package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.probe.BrokersUnavailableException;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.RequestRefusedException;
import dev.slipway.core.replica.PartitionReplicas;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.await.NodeDiagnosis;
import dev.slipway.kubernetes.internal.pods.PodWatch;
import dev.slipway.kubernetes.internal.session.ClusterLease;
import dev.slipway.kubernetes.internal.session.PodNames;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import dev.slipway.kubernetes.internal.session.TargetContext;
import dev.slipway.kubernetes.internal.write.Acceptance;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Elects the longest remaining replica of each partition that has lost its last replica in sync.
 */
public final class PartitionRecovery {
  private static final String PURPOSE = "a recovery of partitions";
  private static final int MAX_NAMES = 10;

  private PartitionRecovery() {}

  /** Elects the leaders under the Lease, and returns the names of their partitions. */
  public static List<String> run(TargetContext target, KubernetesAccess access) {
    ClusterPlan plan = access.plan();
    ProgressTracker tracker = target.begin();
    try (ClusterLease lease = target.lease(plan, PURPOSE);
        PodWatch watch = PodWatch.ofPods(target.client(), plan.name(), PodNames.namespaces(plan));
        ClusterAdmin admin = access.admin()) {
      lease.keep(List.of(PURPOSE));
      lease.takeInTurn(tracker);
      target.admission().accept(Acceptance.of(KafkaWrite.Kind.UNCLEAN_ELECTION));
      Set<Integer> withData = new TreeSet<>(plan.brokerIds());
      new NodeDiagnosis(target.client(), plan, access, watch)
          .emptyBrokers()
          .ids()
          .forEach(withData::remove);
      List<String> unread = new ArrayList<>();
      Map<PartitionReplicas, Integer> leaders =
          findLongestReplicas(
              admin.replicas().leaderless().stream()
                  .filter(partition -> partition.brokers().size() > 1)
                  .toList(),
              withData,
              access,
              unread::add);

      admin.replicas().electUnclean(leaders);
      List<String> names = leaders.keySet().stream().map(PartitionReplicas::name).sorted().toList();
      tracker.report(
          "partitions",
          names.isEmpty()
              ? "no leader was elected"
                  + (unread.isEmpty() ? ", since no offline partition has a usable replica" : "")
              : "leaders were elected for " + ShortList.of(names, MAX_NAMES));
      if (!unread.isEmpty()) {
        throw new NotReadyException(
            FailureCode.NODES_NOT_READY,
            "Cluster '"
                + plan.name()
                + "': no leader was elected for some partitions"
                + ShortList.lines("\n  - ", unread, MAX_NAMES)
                + "\n  fix: start these brokers, and call recoverPartitions() again",
            List.of());
      }
      return names;
    } catch (RequestRefusedException | BrokersUnavailableException e) {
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

  /**
   * Returns the broker with the highest end offset for each partition whose brokers all respond.
   */
  private static Map<PartitionReplicas, Integer> findLongestReplicas(
      List<PartitionReplicas> partitions,
      Set<Integer> brokers,
      KubernetesAccess access,
      Consumer<String> unread) {
    Set<PartitionReplicas> unknown = new HashSet<>();
    Map<PartitionReplicas, Integer> leaders = new HashMap<>();
    Map<PartitionReplicas, Long> highest = new HashMap<>();
    for (int broker : brokers) {
      List<PartitionReplicas> own =
          partitions.stream().filter(partition -> partition.brokers().contains(broker)).toList();
      if (own.isEmpty()) {
        continue;
      }
      try {
        access
            .nodes()
            .endOffsets(broker, own)
            .forEach(
                (partition, offset) -> {
                  if (offset > highest.getOrDefault(partition, -1L)) {
                    highest.put(partition, offset);
                    leaders.put(partition, broker);
                  }
                });
      } catch (IOException e) {
        unknown.addAll(own);
        unread.accept(
            "broker %d may have the most records of %s, but its offsets can't be read: %s"
                .formatted(
                    broker,
                    ShortList.of(own.stream().map(PartitionReplicas::name).toList(), MAX_NAMES),
                    e));
      }
    }
    leaders.keySet().removeAll(unknown);
    return leaders;
  }
}
