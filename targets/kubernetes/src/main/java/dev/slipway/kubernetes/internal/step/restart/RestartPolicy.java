package dev.slipway.kubernetes.internal.step.restart;

import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/** A rule for the order of restarts: which node is the last, and when each node may restart. */
sealed interface RestartPolicy extends AutoCloseable
    permits ZooKeeperRestartPolicy,
        ControllerRestartPolicy,
        BrokerRestartPolicy,
        CombinedRestartPolicy {
  Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);

  /**
   * Returns the policy for the nodes of one workload.
   *
   * @param serves checks by name whether the pod of a node serves
   */
  static RestartPolicy of(
      WorkloadPlan workload, KubernetesAccess access, Predicate<String> serves) {
    return switch (workload.role()) {
      case ZOOKEEPER ->
          new ZooKeeperRestartPolicy(
              access.plan().servers(), () -> zooKeeperStatus(access, serves));
      case CONTROLLER -> ofControllers(access);
      case BROKER -> {
        BrokerRestartPolicy brokers =
            new BrokerRestartPolicy(
                access.admin(), access.plan().quorum() instanceof QuorumPlan.Kraft);
        yield workload.roles().contains(NodeRole.CONTROLLER)
            ? new CombinedRestartPolicy(ofControllers(access), brokers)
            : brokers;
      }
    };
  }

  private static ControllerRestartPolicy ofControllers(KubernetesAccess access) {
    return new ControllerRestartPolicy(
        () -> access.quorum(access.plan().voters(), RESPONSE_TIMEOUT));
  }

  /** Requests the current status of all ZooKeeper servers of the plan. */
  static ZooKeeperQuorumStatus zooKeeperStatus(KubernetesAccess access, Predicate<String> serves) {
    return ZooKeeperQuorumStatus.at(
        access.plan().servers(), serves, id -> access.nodes().status(id, RESPONSE_TIMEOUT));
  }

  /** Requests the node that is restarted last, which is the leader or the active controller. */
  Last last();

  /**
   * The node that is restarted last.
   *
   * @param id its id, if it is known
   * @param whyUnknown the reason if it isn't
   */
  record Last(OptionalInt id, String whyUnknown) {
    static Last of(int id) {
      return new Last(OptionalInt.of(id), "");
    }

    static Last unknown(String reason) {
      return new Last(OptionalInt.empty(), reason);
    }
  }

  /** Returns the reason why a node must not be restarted at the moment; empty if it may be. */
  Optional<String> whyNotNow(NodePlan node);

  /** Runs the restart of a node, and gives the node its former work back. */
  default void restart(NodePlan node, Runnable restart) {
    restart.run();
  }

  @Override
  default void close() {}
}
