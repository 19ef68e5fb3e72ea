package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the topics that can't keep their minimum of replicas in sync while a broker restarts. */
final class InterruptedTopics {
  private InterruptedTopics() {}

  /** Returns the risk that names them, if there are any. */
  static List<ChangeRisk> of(ClusterInspection cluster, RestartLosses restarts) {
    List<Integer> restarting =
        cluster.started().stream()
            .flatMap(running -> running.brokers().stream())
            .filter(broker -> restarts.restarts(broker.name()))
            .map(BrokerPlan::id)
            .toList();
    if (restarting.isEmpty() || cluster.goal().brokers().size() == 1) {
      return List.of();
    }
    Map<String, String> topics =
        new TreeMap<>(
            cluster
                .read(
                    NotCompared.Kind.INTERRUPTED_TOPICS,
                    admin -> admin.topicsInterruptedBy(restarting))
                .orElse(Map.of()));
    // Replicas are added before the first restart.
    topics.keySet().removeAll(AddReplicas.growing(cluster));
    return topics.isEmpty()
        ? List.of()
        : List.of(
            ChangeRisk.ofChanges(RiskCode.INTERRUPTED_TOPICS, restarts.ofBrokers())
                .naming(
                    topics.entrySet().stream()
                        .map(topic -> topic.getKey() + " (" + topic.getValue() + ")")
                        .toList()));
  }
}
