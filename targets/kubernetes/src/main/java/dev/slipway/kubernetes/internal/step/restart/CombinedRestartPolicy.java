package dev.slipway.kubernetes.internal.step.restart;

import dev.slipway.core.plan.NodePlan;
import java.util.Optional;

/**
 * The policy for brokers that are KRaft controllers, too (combined mode).
 *
 * @param controllers determines the leading controller, which is restarted last
 * @param brokers checks the replicas of partitions
 */
record CombinedRestartPolicy(ControllerRestartPolicy controllers, BrokerRestartPolicy brokers)
    implements RestartPolicy {
  @Override
  public Last last() {
    return controllers.last();
  }

  @Override
  public Optional<String> whyNotNow(NodePlan node) {
    return controllers.whyNotNow(node).or(() -> brokers.whyNotNow(node));
  }

  @Override
  public void restart(NodePlan node, Runnable restart) {
    brokers.restart(node, restart);
  }

  @Override
  public void close() {

    brokers.close();
  }
}
