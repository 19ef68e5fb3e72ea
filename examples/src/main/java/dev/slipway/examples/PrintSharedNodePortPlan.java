package dev.slipway.examples;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.sharedNodePort;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;

/**
 * An example of brokers that share one NodePort, each on its own Kubernetes node, described in
 * {@code docs/nodeports.md}. It prints the plan with the addresses that each broker advertises.
 */
public final class PrintSharedNodePortPlan {
  private PrintSharedNodePortPlan() {}

  /** Returns a cluster of three brokers with one port, each on its own labelled Kubernetes node. */
  public static ClusterSpec spec() {
    return cluster()
        .zookeeper(3)
        .kafka(3)
        .expose(sharedNodePort().port(31980).on("runapp", "kafka"))
        .inNamespace("kafka-test")
        .build();
  }

  /** Prints the plan. */
  public static void main(String[] arguments) {
    System.out.println(Planner.plan(spec(), KubernetesFacts.builder().build()).describe());
  }
}
