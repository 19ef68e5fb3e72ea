package dev.slipway.kubernetes.internal.step.restart;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.problem.KafkaRequestException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;

/** Makes a broker lead its partitions again after its restart. */
final class PreferredLeaders {
  private static final Logger LOG = Loggers.of(PreferredLeaders.class);

  private PreferredLeaders() {}

  static void restoreAfter(Runnable restart, NodePlan broker, ClusterAdmin admin) {
    List<PartitionReplicas> led = new ArrayList<>();
    attempt(broker, () -> led.addAll(admin.ledBy(broker.id())));
    restart.run();
    attempt(broker, () -> admin.electPreferred(led));
  }

  /**
   * Sends a request whose failure doesn't stop the restarts, since Kafka balances leaders later.
   */
  private static void attempt(NodePlan broker, Runnable request) {
    try {
      request.run();
    } catch (KafkaRequestException e) {
      LOG.warn(
          "The preferred leader election for {} failed, so leaders stay unbalanced until Kafka rebalances them: {}",
          broker.name(),
          e.getMessage());
    }
  }
}
