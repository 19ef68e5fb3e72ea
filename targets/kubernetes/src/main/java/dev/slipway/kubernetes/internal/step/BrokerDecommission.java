package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.replica.PartitionReplicas;
import dev.slipway.core.replica.ReplicaAdmin;
import dev.slipway.core.replica.ReplicaSpread;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.difference.Scaling;
import dev.slipway.kubernetes.internal.observe.DeployedSpec;
import dev.slipway.kubernetes.internal.pods.PodWatch;
import dev.slipway.kubernetes.internal.replica.AddedReplicas;
import dev.slipway.kubernetes.internal.replica.ReplicationThrottle;
import dev.slipway.kubernetes.internal.replica.TemporaryReplicas;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import dev.slipway.kubernetes.internal.session.RequestExecutor;
import dev.slipway.kubernetes.internal.session.TargetContext;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The removal of brokers. Before they end, their partitions move to the other brokers, since
 * Kubernetes ends them regardless of the replicas that they have.
 */
public final class BrokerDecommission {
  private static final int MOST_PARTITIONS = 50;

  private final ClusterPlan there;
  private final ClusterPlan next;
  private final Scaling scaling;
  private final TargetContext target;
  private final RequestExecutor requests;
  private final ProgressTracker tracker;
  private final ReplicationThrottle throttle;
  private final boolean losesRecords;

  /** The ids of the brokers to be removed that were down during the drain. */
  private final Set<Integer> dead = ConcurrentHashMap.newKeySet();

  private BrokerDecommission(
      ClusterPlan there,
      ClusterPlan next,
      Scaling scaling,
      boolean losesRecords,
      TargetContext target,
      RequestExecutor requests,
      ProgressTracker tracker) {
    this.there = there;
    this.next = next;
    this.scaling = scaling;
    this.losesRecords = losesRecords;
    this.target = target;
    this.requests = requests;
    this.tracker = tracker;
    this.throttle = ReplicationThrottle.of(target, there);
  }

  /**
   * Creates the removal for the existing brokers.
   *
   * @param difference the difference before any of its steps is carried out
   */
  static BrokerDecommission of(Difference difference, DeployContext context) {
    return new BrokerDecommission(
        difference.scaling().leaving().isEmpty()
            ? difference.rendered().plan()
            : running(difference, context),
        difference.rendered().plan(),
        difference.scaling(),
        difference.losesRecords(),
        context.target(),
        context.requests(),
        context.tracker());
  }

  /**
   * Returns the plan with which the brokers were deployed, with all existing brokers. An
   * interrupted change may have stored a lower number.
   */
  private static ClusterPlan running(Difference difference, DeployContext context) {
    ClusterSpec spec = context.planner().spec();
    ClusterSpec deployed =
        DeployedSpec.of(spec.name(), difference.observed(), context.target().providers())
            .orElse(spec);
    ClusterSpec all =
        deployed.toBuilder()
            .kafka(
                deployed.kafka().toBuilder()
                    .brokers(difference.scaling().currentReplicas())
                    .build())
            .build();
    return Planner.adopt(all, context.planner().facts(all));
  }

  boolean isNeeded() {
    return !scaling.leaving().isEmpty();
  }

  /** Refuses a removal that can't be completed, before anything is changed. */
  public void check() {
    requested(
        admin -> {
          ReplicaAdmin replicas = admin.replicas();
          List<PartitionReplicas> partitions = replicas.partitions();
          Map<Integer, String> serving = replicas.racks();
          requireServing(serving);
          requireReplicas(replicas, serving);
          requireRacks(serving);
          requireCapacity(new TemporaryReplicas(replicas, throttle, tracker).asBefore(partitions));
          requireMemory(partitions);
        });
  }

  /** Checks that the remaining brokers serve, since they receive replicas. */
  private void requireServing(Map<Integer, String> serving) {
    List<Integer> away =
        next.brokerIds().stream().filter(broker -> !serving.containsKey(broker)).toList();
    if (!away.isEmpty()) {
      throw new ApplyException(
          FailureCode.NODES_NOT_READY,
          context()
              + "brokers "
              + away
              + " don't serve (expected: all remaining ones do, since partitions move to them); nothing was changed\n  fix: start them. To replace one whose volume is lost, delete its claim and its pod");
    }
  }

  /** Checks that the partitions of brokers that are down can be copied from other brokers. */
  private void requireReplicas(ReplicaAdmin replicas, Map<Integer, String> serving) {
    Set<Integer> down = new TreeSet<>(scaling.leaving());
    down.removeAll(serving.keySet());
    List<String> lost = down.isEmpty() ? List.of() : replicas.inSyncOnlyOn(down);
    if (!lost.isEmpty()) {
      throw new ApplyException(
          FailureCode.DATA_AT_RISK,
          context()
              + "brokers "
              + down
              + " are down, and these partitions would be lost with them: "
              + ShortList.of(lost.stream().sorted().toList(), MOST_PARTITIONS)
              + " (expected: a replica in sync on another broker); nothing was changed\n  fix: start the brokers. If their data is gone, elect other replicas with kafka-leader-election.sh --election-type unclean. For partitions without any, then delete the claims and pods of these brokers, so that they start empty");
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
              + "without brokers "
              + scaling.leaving()
              + ", the racks "
              + emptied
              + " would have no broker (expected: each keeps one); the racks by broker are "
              + serving
              + "; nothing was changed\n  fix: remove fewer brokers, or first move a remaining one to such a rack: delete its claim and its pod while only nodes of that rack are schedulable");
    }
  }

  private void requireCapacity(List<PartitionReplicas> partitions) {
    Map<String, Integer> crowded = new TreeMap<>();
    Set<String> added = throttle.notes().read(AnnotationKey.ADDED_REPLICAS);
    partitions.stream()
        .filter(partition -> !mayLoseReplicas(partition, added))
        .filter(partition -> partition.brokers().size() > scaling.desiredReplicas())
        .forEach(
            partition -> crowded.merge(partition.topic(), partition.brokers().size(), Math::max));
    if (!crowded.isEmpty()) {
      throw new ApplyException(
          FailureCode.UNSUPPORTED_CHANGE,
          context()
              + "topics have more replicas than there would be brokers; nothing was changed\n"
              + crowded.entrySet().stream()
                  .map(
                      topic ->
                          "  - "
                              + topic.getKey()
                              + ": "
                              + topic.getValue()
                              + " (expected: at most "
                              + scaling.desiredReplicas()
                              + ")\n")
                  .collect(Collectors.joining())
              + "  fix: keep as many brokers, or reduce the replicas of these topics first");
    }
  }

  /**
   * Checks whether a partition may lose replicas when brokers are removed. This applies if the
   * specification doesn't set the number of replicas, so that it depends on the number of brokers.
   */
  private static boolean mayLoseReplicas(PartitionReplicas partition, Set<String> added) {
    return partition.isOfProbes() || partition.isOfKafka() || added.contains(partition.topic());
  }

  private void requireMemory(List<PartitionReplicas> partitions) {
    Set<String> topics =
        partitions.stream()
            .filter(partition -> !partition.isOfProbes() && !partition.isOfKafka())
            .map(PartitionReplicas::topic)
            .collect(Collectors.toCollection(TreeSet::new));
    if (losesRecords && !topics.isEmpty()) {
      throw new ApplyException(
          FailureCode.DATA_AT_RISK,
          context()
              + "the records of "
              + topics
              + " would be lost: the only remaining broker has no volume, and has to restart"
              + " (expected: another one that has replicas); nothing was changed\n"
              + "  fix: keep two brokers, or delete these topics if you don't need them");
    }
  }

  /**
   * Moves all partitions away from the brokers that are to be removed, and returns when they have
   * no replicas. It has to be called again immediately before they end, since Kafka may assign
   * partitions of new topics to them.
   */
  void drain() {
    requested(
        admin -> {
          ReplicaAdmin replicas = admin.replicas();
          new TemporaryReplicas(replicas, throttle, tracker).takeBack();
          AddedReplicas.lowerMinimum(there, next, admin, tracker);
          List<Integer> leaving = scaling.leaving();
          dead.addAll(leaving);
          dead.removeAll(replicas.racks().keySet());
          throttle
              .notes()
              .write(
                  AnnotationKey.LEAVING,
                  Stream.concat(gone().stream(), leaving.stream())
                      .map(String::valueOf)
                      .collect(Collectors.toSet()));
          List<PartitionReplicas> moves = moves(replicas.partitions(), replicas.racks(), leaving);
          do {
            throttle.place(
                replicas,
                moves,
                tracker,
                left ->
                    tracker.report(
                        "drain", "partitions to move from brokers " + leaving + ": " + left));
            moves = moves(replicas.partitions(), replicas.racks(), leaving);
          } while (!moves.isEmpty());
          List<Integer> serving = new ArrayList<>(leaving);
          serving.retainAll(replicas.racks().keySet());
          admin
              .forgetOwnSettings(serving, tracker.left())
              .forEach(refusal -> tracker.report("drain", refusal));
          tracker.report("drain", "brokers " + leaving + " no longer have partitions");
        });
  }

  private List<PartitionReplicas> moves(
      List<PartitionReplicas> partitions, Map<Integer, String> serving, List<Integer> leaving) {
    Map<Integer, String> stay = new TreeMap<>(serving);
    stay.keySet().removeAll(leaving);
    if (stay.size() < scaling.desiredReplicas() || tracker.left().isZero()) {
      throw new IllegalStateException(
          stay.size()
              + " of "
              + scaling.desiredReplicas()
              + " remaining brokers serve, and not all partitions have moved");
    }
    return moves(partitions, stay, throttle.notes().read(AnnotationKey.ADDED_REPLICAS));
  }

  /**
   * Returns the partitions that have to change, so that all replicas are on the remaining brokers.
   *
   * @param stay the racks of the remaining brokers, by id
   * @param added the topics that got more replicas when brokers were added
   */
  static List<PartitionReplicas> moves(
      List<PartitionReplicas> partitions, Map<Integer, String> stay, Set<String> added) {
    return ReplicaSpread.drained(partitions, stay, partition -> mayLoseReplicas(partition, added));
  }

  /**
   * Waits until the removed brokers have ended, after the smaller StatefulSet was applied, and
   * unregisters them. This includes brokers that an interrupted deployment removed. Their volumes
   * are kept.
   */
  void awaitTermination(KubernetesAccess access, PodWatch watch) {
    List<Integer> gone = gone();
    if (!gone.isEmpty()) {
      tracker.report("drain", "brokers " + gone + " are stopping");
      awaitDeletion(gone, watch);
      requests.run(() -> unregister(gone, access));
    }
  }

  /** Returns the ids of removed brokers that may still be registered. */
  private List<Integer> gone() {
    return throttle.notes().read(AnnotationKey.LEAVING).stream()
        .map(Integer::valueOf)
        .filter(scaling::isRemoved)
        .sorted()
        .toList();
  }

  /** Checks whether a pod is that of a removed broker that was down. */
  boolean isDead(String pod) {
    return dead.stream().map(scaling::pod).anyMatch(pod::equals);
  }

  private void awaitDeletion(List<Integer> leaving, PodWatch watch) {
    try {
      boolean gone =
          watch.await(
              tracker.left(),
              () ->
                  leaving.stream()
                      .allMatch(broker -> hasEnded(broker, watch.pods().get(scaling.pod(broker)))));
      if (!gone) {
        throw new NotReadyException(
            context() + "pods of brokers " + leaving + " still exist", List.of());
      }
    } catch (InterruptedException e) {
      throw PodWatch.interrupted(there.name(), e);
    }
  }

  /**
   * Checks whether a broker has ended. A pod on a lost Kubernetes node stays until that is deleted.
   */
  private boolean hasEnded(int broker, @Nullable Pod pod) {
    return pod == null || (pod.isMarkedForDeletion() && dead.contains(broker));
  }

  /**
   * Unregisters removed brokers. Partitions that Kafka assigned to them shortly before their end
   * move to other brokers, except those without another replica. Errors are only reported, since
   * the remaining brokers serve clients. The next deployment tries again.
   */
  private void unregister(List<Integer> leaving, KubernetesAccess access) {
    try (ClusterAdmin admin = access.admin()) {
      ReplicaAdmin replicas = admin.replicas();
      Map<Boolean, List<PartitionReplicas>> gone =
          replicas.partitions().stream()
              .collect(
                  Collectors.partitioningBy(partition -> leaving.containsAll(partition.brokers())));
      if (!gone.getOrDefault(true, List.of()).isEmpty()) {
        tracker.report(
            "drain",
            "lost, since they were created on brokers that were stopping: " + gone.get(true));
      }
      throttle.place(
          replicas,
          moves(gone.getOrDefault(false, List.of()), replicas.racks(), leaving),
          tracker,
          left -> {});
      tracker.whenBrokersRespond(
          "drain",
          () -> {
            leaving.forEach(replicas::forget);
            return true;
          });
      throttle.notes().write(AnnotationKey.LEAVING, Set.of());
    } catch (IllegalStateException | IllegalArgumentException e) {
      tracker.report("drain", "brokers " + leaving + " are still registered: " + e.getMessage());
    }
  }

  /** Sends requests to the existing brokers, if some of them are to be removed. */
  private void requested(Consumer<ClusterAdmin> work) {
    if (!isNeeded()) {
      return;
    }
    requests.run(
        () -> {
          try (KubernetesAccess access = new KubernetesAccess(target, there);
              ClusterAdmin admin = access.admin()) {
            work.accept(admin);
          } catch (IllegalStateException | IllegalArgumentException e) {
            throw new NotReadyException(
                context()
                    + "brokers "
                    + scaling.leaving()
                    + " can't be removed yet: "
                    + e.getMessage()
                    + "\n  fix: deploy again to continue, or deploy "
                    + scaling.currentReplicas()
                    + " brokers",
                List.of(),
                e);
          }
        });
  }

  private String context() {
    return "Cluster '" + there.name() + "': ";
  }
}
