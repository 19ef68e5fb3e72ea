package dev.slipway.kubernetes.internal.step.replica;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.replica.ReplicaSpread;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.session.Failures;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.SecondCopy;
import dev.slipway.kubernetes.internal.call.state.StateField;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Distributes partitions evenly over the brokers. The Lease prevents other changes meanwhile. */
public final class Rebalancing {
  private static final String PURPOSE = "a rebalance";
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

  private final KubernetesAccess access;
  private final ProgressTracker tracker;
  private final ReplicationThrottle throttle;
  private final BrokerVolumes volumes;

  private Rebalancing(
      KubernetesAccess access,
      ProgressTracker tracker,
      ReplicationThrottle throttle,
      BrokerVolumes volumes) {
    this.access = access;
    this.tracker = tracker;
    this.throttle = throttle;
    this.volumes = volumes;
  }

  /** Moves the partitions, and returns when all replicas are in sync. */
  public static void run(TargetContext target) {
    ProgressTracker tracker = target.begin();
    Call.run(
        target,
        target.request(PURPOSE).withSteps(List.of(PURPOSE)),
        tracker,
        locked -> {
          ClusterPlan plan = locked.plan();
          Set<SecondCopy> copies = locked.target().state().read(StateField.SECOND_COPIES);
          TargetContext call =
              locked.target(locked.request().accepting(TemporaryReplicas.removal(() -> copies)));
          try (KubernetesAccess access = new KubernetesAccess(call, plan);
              RequestExecutor requests = new RequestExecutor()) {
            requests.run(
                new Rebalancing(
                        access,
                        tracker,
                        ReplicationThrottle.of(call),
                        BrokerVolumes.read(call.client(), plan))
                    ::move);
          }
          return true;
        });
  }

  private void move() {
    try (ClusterAdmin admin = access.admin()) {
      int planned = access.plan().brokers().size();
      // The metadata of the responding broker may not contain a broker yet that has just returned.
      Map<Integer, String> racks =
          Deadline.exact(REQUEST_TIMEOUT)
              .poll(Duration.ofMillis(200), admin::racks, seen -> seen.size() >= planned);
      if (racks.size() < planned) {
        throw new NotReadyException(
            FailureCode.NODES_NOT_READY,
            "Cluster '%s': a rebalance needs all brokers, but only %d of %d brokers are online; no partition was moved\n  fix: rebalance again when all brokers are ready"
                .formatted(access.plan().name(), racks.size(), planned),
            List.of());
      }
      new TemporaryReplicas(admin, throttle, tracker).remove();
      // Each partition of the probe topics belongs to a certain broker.
      List<PartitionReplicas> ofUsers =
          admin.partitions().stream().filter(partition -> !partition.isOfProbes()).toList();
      List<PartitionReplicas> moves = ReplicaSpread.even(ofUsers, racks);
      Transfer transfer = volumes.transfer(admin, ofUsers, moves);
      transfer.requireSpace(access.plan().name(), PURPOSE);
      transfer.unchecked().ifPresent(text -> tracker.warn("rebalance", text));
      if (!moves.isEmpty()) {
        tracker.report(
            "rebalance",
            transfer.describe("reassigning " + Quantities.count(moves.size(), "partition")));
      }
      throttle.place(
          admin,
          moves,
          tracker,
          left ->
              tracker.report(
                  "rebalance", "rebalancing: " + Quantities.count(left, "partition") + " left"));
      tracker.report(
          "rebalance",
          "the rebalance has reassigned " + Quantities.count(moves.size(), "partition"));
    } catch (KafkaRequestException | IllegalArgumentException e) {
      throw new NotReadyException(
          Failures.codeOfMove(e),
          "Cluster '"
              + access.plan().name()
              + "': partitions are not spread evenly yet: "
              + e.getMessage()
              + "\n  fix: rebalance again to continue",
          List.of(),
          e);
    }
  }
}
