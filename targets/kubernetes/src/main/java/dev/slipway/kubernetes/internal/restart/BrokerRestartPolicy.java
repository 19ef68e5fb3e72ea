package dev.slipway.kubernetes.internal.restart;

import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.probe.ClusterAdmin;
import java.util.Optional;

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
  public Last last() {
    try {
      return admin.controller().map(Last::of).orElse(Last.unknown("no broker is the controller"));
    } catch (IllegalStateException e) {
      return Last.unknown(String.valueOf(e.getMessage()));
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
