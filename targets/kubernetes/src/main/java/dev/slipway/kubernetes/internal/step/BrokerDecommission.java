package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.IncompleteOperationException;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.pods.PodWatch;
import dev.slipway.kubernetes.internal.call.session.Failures;
import dev.slipway.kubernetes.internal.call.session.NameList;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.difference.Scaling;
import dev.slipway.kubernetes.internal.step.replica.AddedReplicas;
import dev.slipway.kubernetes.internal.step.replica.BrokerDrain;
import dev.slipway.kubernetes.internal.step.replica.BrokerVolumes;
import dev.slipway.kubernetes.internal.step.replica.DrainMoves;
import dev.slipway.kubernetes.internal.step.replica.ReplicationThrottle;
import dev.slipway.kubernetes.internal.step.replica.TemporaryReplicas;
import dev.slipway.kubernetes.internal.step.replica.Transfer;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The removal of brokers. Before they end, their partitions move to the other brokers, since
 * Kubernetes ends them regardless of the replicas that they have.
 */
final class BrokerDecommission {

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
    this.throttle = ReplicationThrottle.of(target);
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
        difference.observed().spec(spec.name(), context.target().providers()).orElse(spec);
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

  /** Refuses a removal that can't be completed, and returns what it copies. Nothing is changed. */
  Transfer check(BrokerVolumes volumes) {
    AtomicReference<Transfer> transfer = new AtomicReference<>(Transfer.NONE);
    sendRequests(admin -> transfer.set(check(admin, volumes)));
    return Objects.requireNonNull(transfer.get());
  }

  private Transfer check(ClusterAdmin admin, BrokerVolumes volumes) {
    BrokerDrain drain = drainOf(scaling.leaving());
    List<PartitionReplicas> partitions = admin.assignments();
    List<PartitionReplicas> lasting =
        new TemporaryReplicas(admin, throttle, tracker).asBefore(partitions);
    drain.check(admin, lasting);
    if (losesRecords) {
      drain.requireNoRecords(partitions);
    }
    Transfer transfer = volumes.transfer(admin, lasting, drain.moves(lasting, admin.racks()));
    drain.requireSpace(transfer);
    return transfer;
  }

  /**
   * Moves all partitions away from the brokers that are to be removed, and returns when they have
   * no replicas. It has to be called again immediately before they end, since Kafka may assign
   * partitions of new topics to them.
   */
  void drain() {
    sendRequests(admin -> {
      new TemporaryReplicas(admin, throttle, tracker).remove();
      AddedReplicas.lowerMinimum(there, next, admin, tracker);
      List<Integer> leaving = scaling.leaving();
      dead.addAll(leaving);
      dead.removeAll(admin.racks().keySet());
      throttle
          .annotations()
          .write(
              StateField.LEAVING,
              Stream.concat(gone().stream(), leaving.stream()).collect(Collectors.toSet()));
      List<PartitionReplicas> moves = moves(admin.assignments(), admin.racks(), leaving);
      DrainMoves recorded = new DrainMoves(throttle.annotations());
      do {
        recorded.add(moves);
        throttle.place(
            admin,
            moves,
            tracker,
            left ->
                tracker.report(
                    "drain",
                    "draining "
                        + NameList.of("broker", leaving)
                        + ": "
                        + Quantities.count(left, "partition")
                        + " left"));
        moves = moves(admin.assignments(), admin.racks(), leaving);
      } while (!moves.isEmpty());
      recorded.forget();
      List<Integer> serving = new ArrayList<>(leaving);
      serving.retainAll(admin.racks().keySet());
      // These brokers have no records any more.
      target
          .admission()
          .undoing(Acceptance.changing(delta -> delta.subject() instanceof Subject.Settings))
          .admin(admin)
          .forgetOwnSettings(serving, tracker.left())
          .forEach(refusal -> tracker.report("drain", refusal));
      tracker.report("drain", "all partitions have moved off " + NameList.of("broker", leaving));
    });
  }

  private List<PartitionReplicas> moves(
      List<PartitionReplicas> partitions, Map<Integer, String> serving, List<Integer> leaving) {
    if (tracker.left().isZero()) {
      throw new IncompleteOperationException("not all partitions have moved in time");
    }
    return drainOf(leaving).moves(partitions, serving);
  }

  private BrokerDrain drainOf(List<Integer> leaving) {
    return new BrokerDrain(next, leaving, throttle.annotations().read(StateField.ADDED_REPLICAS));
  }

  /**
   * Waits until the removed brokers have ended, after the smaller StatefulSet was applied, and
   * unregisters them. This includes brokers that an interrupted deployment removed. Their volumes
   * are kept.
   */
  void awaitTermination(KubernetesAccess access, PodWatch watch) {
    List<Integer> gone = gone();
    if (!gone.isEmpty()) {
      tracker.report("drain", "stopping the drained " + NameList.of("broker", gone));
      awaitDeletion(gone, watch);
      requests.run(() -> unregister(gone, access));
    }
  }

  /** Returns the ids of removed brokers that may still be registered. */
  private List<Integer> gone() {
    return throttle.annotations().read(StateField.LEAVING).stream()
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
            FailureCode.TIMED_OUT,
            context()
                + "the removed "
                + NameList.of("broker", leaving)
                + " did not stop in time\n  fix: check why the pods are still terminating, then deploy again",
            List.of());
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
      Map<Boolean, List<PartitionReplicas>> gone =
          admin.assignments().stream()
              .collect(
                  Collectors.partitioningBy(partition -> leaving.containsAll(partition.brokers())));
      if (!gone.getOrDefault(true, List.of()).isEmpty()) {
        tracker.report(
            "drain",
            "these partitions are lost, since they were created on brokers that were stopping: "
                + gone.getOrDefault(true, List.of()).stream()
                    .map(PartitionReplicas::name)
                    .collect(Collectors.joining(", ")));
      }
      throttle.place(
          admin,
          moves(gone.getOrDefault(false, List.of()), admin.racks(), leaving),
          tracker,
          left -> {});
      tracker.whenBrokersRespond(
          "drain",
          () -> {
            leaving.forEach(admin::unregister);
            return true;
          });
      throttle.annotations().write(StateField.LEAVING, Set.of());
    } catch (KafkaRequestException | IllegalArgumentException e) {
      tracker.report(
          "drain",
          "the next deployment will unregister the removed "
              + NameList.of("broker", leaving)
              + ", since this attempt failed: "
              + e.getMessage());
    }
  }

  /** Sends requests to the existing brokers, if some of them are to be removed. */
  private void sendRequests(Consumer<ClusterAdmin> work) {
    if (!isNeeded()) {
      return;
    }
    requests.run(() -> {
      try (KubernetesAccess access = new KubernetesAccess(target, there);
          ClusterAdmin admin = access.admin()) {
        work.accept(admin);
      } catch (KafkaRequestException | IllegalArgumentException e) {
        throw new NotReadyException(
            Failures.codeOfMove(e),
            context()
                + NameList.of("broker", scaling.leaving())
                + " can't be removed yet: "
                + e.getMessage()
                + "\n  fix: deploy again to continue, or deploy "
                + scaling.currentReplicas()
                + " brokers to cancel the removal",
            List.of(),
            e);
      }
    });
  }

  private String context() {
    return "Cluster '" + there.name() + "': ";
  }
}
