package dev.slipway.examples;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerServer;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.planning.Planner;

/**
 * An example of a cluster with metrics, Prometheus, dashboards and exposed ports, described in
 * {@code docs/monitoring.md}. It prints the plan with the ports and addresses.
 */
public final class PrintMonitoringPlan {
  private PrintMonitoringPlan() {}

  /** Returns a cluster with all monitoring features. */
  public static ClusterSpec spec() {
    return cluster()
        .zookeeper(z -> z.servers(3).storage(persistent("50Gi")).expose(nodePortPerServer()))
        .kafka(k ->
            k.brokers(3)
                .storage(persistent("100Gi"))
                .jmx(nodePortPerBroker().from(30999), "jmx-login"))
        .monitoring(m ->
            m.consumerLag()
                .dashboards()
                .prometheus(p -> p.storage("20Gi").expose(nodePortPerBroker())))
        .build();
  }

  /** Prints the plan. */
  public static void main(String[] arguments) {
    KubernetesFacts machine =
        KubernetesFacts.builder()
            .machine(MachineFacts.of("node1", NodeAddressType.INTERNAL_IP, "192.0.2.1"))
            .build();
    System.out.println(Planner.plan(spec(), machine).describe());
  }
}
