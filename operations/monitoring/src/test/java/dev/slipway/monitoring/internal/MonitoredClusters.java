package dev.slipway.monitoring.internal;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;

/** Creates plans of clusters with all options for monitoring. */
final class MonitoredClusters {
  private MonitoredClusters() {}

  static ClusterPlan of(String name, NamespacesSpec namespaces) {
    return plan(
        ClusterSpec.builder()
            .name(name)
            .zookeeper(zookeeper -> zookeeper.servers(3))
            .kafka(kafka -> kafka.brokers(3))
            .namespaces(namespaces));
  }

  static ClusterPlan plan(ClusterSpec.Builder cluster) {
    return Planner.plan(
        cluster.monitoring(m -> m.consumerLag().dashboards().operator().prometheus()).build(),
        KubernetesFacts.builder().prometheusOperator(true).build());
  }
}
