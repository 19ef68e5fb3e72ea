package dev.slipway.kubernetes.internal.restart;

import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.probe.ClusterAdmin;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The policy for brokers: the active controller is the last, and a broker restarts only while
 * others have its replicas.
 */
final class BrokerRestartPolicy implements RestartPolicy {
  private final ClusterAdmin admin;

  /**
   * Creates the policy.
   *
   * @param admin the client for requests to the brokers, which is closed with the policy
   */
  BrokerRestartPolicy(ClusterAdmin admin) {
    this.admin = admin;
  }

  @Override
  public int last(Consumer<String> unknown) {
    while (true) {
      String reason = "no broker is the controller";
      try {
        Optional<Integer> controller = admin.controller();
        if (controller.isPresent()) {
          return controller.get();
        }
      } catch (IllegalStateException e) {
        reason = String.valueOf(e.getMessage());
      }
      unknown.accept(reason);
    }
  }

  @Override
  public Optional<String> whyNotNow(NodePlan broker) {
    return admin.whyNotRestart(broker.id());
  }

  @Override
  public void close() {
    admin.close();
  }
}
