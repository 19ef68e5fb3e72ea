package dev.slipway.examples;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.serviceAccount;
import static dev.slipway.mesh.istio.Istio.istio;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;

/**
 * An example of ZooKeeper and Kafka in Istio, described in {@code docs/mesh-istio.md}. It prints
 * the plan with the connections that the mesh allows.
 */
public final class PrintIstioPlan {
  private PrintIstioPlan() {}

  /** Returns a cluster in one namespace of the mesh, with one client. */
  public static ClusterSpec spec() {
    return cluster()
        .zookeeper(3)
        .kafka(3)
        .mesh(istio().version("1.10"))
        .allow(serviceAccount("sleep", "default"))
        .build();
  }

  /** Prints the plan. */
  public static void main(String[] arguments) {
    System.out.println(Planner.plan(spec(), KubernetesFacts.builder().build()).describe());
  }
}
