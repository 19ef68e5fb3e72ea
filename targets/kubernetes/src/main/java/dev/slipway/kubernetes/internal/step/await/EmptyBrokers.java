package dev.slipway.kubernetes.internal.step.await;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.MissingProviderException;
import dev.slipway.kubernetes.advice.Diagnosis.Loss;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.pods.WaitingBroker;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.render.image.NodeAgent;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The brokers that wait with an empty or an outdated volume, since Kafka may make them the leader
 * of a partition.
 *
 * @param waiting the waits of these brokers, by id
 * @param isReady checks the pod of a broker by its name
 */
public record EmptyBrokers(
    KubernetesAccess access, Map<Integer, WaitingBroker> waiting, Predicate<String> isReady) {
  private static final int MAX_NAMES = 30;

  private static final String SAME_VOLUMES =
      "attach the same volumes again if they still exist. Don't restore a snapshot or another copy: if it starts while the other brokers are down, they discard all later records. ";

  private static final String LATEST_VOLUMES =
      "keep the other brokers running: an outdated volume that starts while they are down makes them discard all later records. Attach the latest volumes again if they still exist. ";

  /** Returns the loss, unless the start of another broker may still end the wait. */
  Optional<Loss> blocking() {
    return othersCanServe() && !others().allMatch(isReady) ? Optional.empty() : loss();
  }

  /** Returns the partitions for which the brokers wait, and the way out. */
  Optional<Loss> loss() {
    if (waiting.isEmpty()) {
      return Optional.empty();
    }
    List<String> names = ids().stream().map(id -> access.plan().broker(id).name()).toList();
    boolean areEmpty = waiting.values().stream().allMatch(WaitingBroker::isEmpty);
    String volumes = areEmpty ? "empty volumes" : "outdated volumes";
    String sameVolumes = areEmpty ? SAME_VOLUMES : LATEST_VOLUMES;
    String release =
        names.stream()
            .map(pod ->
                "kubectl exec -n %s %s -- rm %s"
                    .formatted(
                        PodNames.namespace(access.plan(), NodeRole.BROKER), pod, NodeAgent.MARKER))
            .collect(Collectors.joining("; "));
    if (!othersCanServe()) {
      return Optional.of(
          new Loss(
              names,
              "these brokers wait with "
                  + volumes
                  + ", and too few other brokers are left to check which partitions are affected",
              sameVolumes
                  + "Starting without the volumes loses partitions with a single replica, and may delete records on the other brokers too. If you accept that, take snapshots of the remaining volumes, and run "
                  + release
                  + "; then deploy again"));
    }
    List<PartitionReplicas> partitions = partitions();
    if (partitions.isEmpty()) {
      // A single broker can be in this state for a moment, or until a broker that is down returns.
      return Optional.of(
              new Loss(
                  names,
                  "these brokers wait with outdated volumes, until the other replicas of their partitions respond",
                  "start all other brokers. Starting an outdated volume without them can make them discard records. If their volumes are lost and you accept that, run "
                      + release))
          .filter(loss ->
              waiting.size() > 1 && waiting.containsValue(new WaitingBroker(false, Set.of())));
    }
    String named =
        ShortList.of(
            partitions.stream()
                .sorted(
                    Comparator.comparing(
                        partition -> partition.isOfKafka() || partition.isOfProbes()))
                .map(PartitionReplicas::name)
                .toList(),
            MAX_NAMES);
    return Optional.of(
        partitions.stream().allMatch(partition -> ids().containsAll(partition.brokers()))
            ? new Loss(
                names,
                "these brokers had all replicas of " + named,
                "attach the same volumes again, or restore copies of them, which lack all later records. If all records of these partitions may be lost, start the brokers empty with "
                    + release)
            : new Loss(
                names,
                "these brokers wait with "
                    + volumes
                    + ", so that the other replicas keep their records; these partitions have no leader: "
                    + named,
                sameVolumes
                    + "If records that only these brokers had may be lost, run "
                    + Operation.RECOVER
                    + " instead, which elects the remaining replicas with the latest records. Then deploy again"));
  }

  private List<Integer> ids() {
    return List.copyOf(waiting.keySet());
  }

  private Stream<String> others() {
    return access.plan().brokers().stream()
        .filter(broker -> !ids().contains(broker.id()))
        .map(BrokerPlan::name);
  }

  private boolean othersCanServe() {
    return others().count() >= access.plan().workload(NodeRole.BROKER).orElseThrow().minAvailable();
  }

  private List<PartitionReplicas> partitions() {
    if (others().noneMatch(isReady)) {
      return List.of();
    }
    try (ClusterAdmin admin = access.admin()) {
      return admin.leaderless().stream()
          .filter(partition ->
              partition.brokers().size() > 1
                  && partition.brokers().stream()
                      .map(waiting::get)
                      .anyMatch(wait -> wait != null && !wait.mayHaveLatest(partition.name())))
          .toList();
    } catch (KafkaRequestException | MissingProviderException unknown) {
      // The logs of the waiting brokers are reported anyway.
      return List.of();
    }
  }
}
