package dev.slipway.kubernetes.internal.step.preflight;

import dev.slipway.core.internal.layout.NodeStorage;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.difference.Scaling;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;

/**
 * Refuses changes that are impossible while a node is stopped. Its StatefulSet is missing then.
 * Most changes create it again, which starts the node. But another number of ZooKeeper servers or
 * controllers, or other volumes, require that all nodes run. A move to other volumes that has begun
 * can be taken back without the StatefulSet, since it deletes that itself.
 */
public final class SuspendedStatefulSets {
  private SuspendedStatefulSets() {}

  /**
   * Throws if the difference contains such a change.
   *
   * @param deployed the specification that was deployed last
   */
  public static void check(Difference difference, ClusterSpec deployed) {
    ClusterSpec next = difference.rendered().plan().spec();
    List<String> refused =
        difference.rendered().plan().workloads().stream()
            .filter(workload -> isWithheld(workload, difference))
            .filter(workload ->
                !shape(workload, deployed, difference).equals(shape(workload, next, difference)))
            .map(WorkloadPlan::name)
            .toList();
    if (!refused.isEmpty()) {
      throw new ApplyException(
          FailureCode.UNSUPPORTED_CHANGE,
          "Cluster '"
              + next.name()
              + "': nodes of "
              + String.join(", ", refused)
              + " are stopped, so their number and their volumes can't change; nothing was changed"
              + "\n  fix: start the stopped nodes, or first deploy the last specification again, which starts them");
    }
  }

  private static boolean isWithheld(WorkloadPlan workload, Difference difference) {
    ExistingObjects observed = difference.observed();
    boolean missing =
        difference
            .rendered()
            .set(workload.role())
            .filter(set -> observed.like(set).isEmpty())
            .isPresent();
    return missing
        && (runs(workload.name(), observed)
            || (hasVolumes(workload.name(), observed)
                && difference.rendered().plan().workloads().stream()
                    .anyMatch(other -> runs(other.name(), observed))));
  }

  private static boolean runs(String workload, ExistingObjects observed) {
    return Scaling.seen(workload, observed).findAny().isPresent();
  }

  private static boolean hasVolumes(String workload, ExistingObjects observed) {
    return observed
        .all(PersistentVolumeClaim.class)
        .anyMatch(claim -> claim.getMetadata().getName().matches(".*-" + workload + "-\\d+"));
  }

  private static List<Object> shape(
      WorkloadPlan workload, ClusterSpec spec, Difference difference) {
    boolean moves =
        difference.volumeMoves().include(difference.rendered().set(workload.role()).orElseThrow());
    return shape(workload.role(), spec).stream()
        .filter(value -> !(moves && value instanceof StorageSpec.Persistent))
        .toList();
  }

  /** Returns the values that can change only while all nodes of a role run. */
  private static List<Object> shape(NodeRole role, ClusterSpec spec) {
    if (role == NodeRole.ZOOKEEPER && spec.quorum() instanceof ZooKeeperSpec servers) {
      return List.of(servers.servers(), NodeStorage.of(servers));
    }
    if (role == NodeRole.CONTROLLER) {
      return Migrations.controllersOf(spec)
          .map(controllers ->
              List.<Object>of(controllers.controllers(), NodeStorage.of(controllers)))
          .orElse(List.of());
    }
    return spec.quorum() instanceof CombinedKraft
        ? List.of(spec.kafka().brokers(), NodeStorage.of(spec.kafka()))
        : List.of(NodeStorage.of(spec.kafka()));
  }
}
