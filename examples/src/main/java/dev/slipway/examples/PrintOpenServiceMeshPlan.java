package dev.slipway.examples;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.serviceAccount;
import static dev.slipway.mesh.osm.OpenServiceMesh.OSM;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;

/**
 * An example of ZooKeeper and Kafka in Open Service Mesh, described in {@code docs/mesh-osm.md}. It
 * prints the plan with the connections that the mesh allows.
 */
public final class PrintOpenServiceMeshPlan {
  private PrintOpenServiceMeshPlan() {}

  /** Returns a cluster in two namespaces of the mesh, with one client. */
  public static ClusterSpec spec() {
    return cluster()
        .zookeeper(zookeeper -> zookeeper.servers(3).chroot("/kafka-root"))
        .kafka(3)
        .mesh(OSM)
        .inNamespaces("zookeeper", "kafka")
        .allow(serviceAccount("default", "kafka"))
        .build();
  }

  /** Prints the plan. */
  public static void main(String[] arguments) {
    System.out.println(Planner.plan(spec(), KubernetesFacts.builder().build()).describe());
  }
}
