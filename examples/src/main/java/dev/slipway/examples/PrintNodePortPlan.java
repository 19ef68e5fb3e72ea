package dev.slipway.examples;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.planning.Planner;

/**
 * An example of brokers with one NodePort each, described in {@code docs/nodeports.md}. It prints
 * the plan for the Kubernetes node of a minikube, with the addresses that each broker advertises.
 */
public final class PrintNodePortPlan {
  private PrintNodePortPlan() {}

  /** Returns a cluster of three brokers, each with its own port on every Kubernetes node. */
  public static ClusterSpec spec() {
    return cluster().zookeeper(3).kafka(3).expose(nodePortPerBroker().from(30093)).build();
  }

  /** Prints the plan. */
  public static void main(String[] arguments) {
    KubernetesFacts minikube =
        KubernetesFacts.builder()
            .machine(MachineFacts.of("minikube", NodeAddressType.INTERNAL_IP, "192.168.49.2"))
            .build();
    System.out.println(Planner.plan(spec(), minikube).describe());
  }
}
