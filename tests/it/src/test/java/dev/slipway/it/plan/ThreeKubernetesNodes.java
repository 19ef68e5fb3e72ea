package dev.slipway.it.plan;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.model.NodeAddressType;

/** The facts of a Kubernetes cluster with three nodes that have an internal address each. */
public final class ThreeKubernetesNodes {
  private ThreeKubernetesNodes() {}

  /** Returns the facts that a target would read. */
  public static KubernetesFacts.Builder facts() {
    KubernetesFacts.Builder facts =
        KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").quorumMembers(3);
    for (int node = 1; node <= 3; node++) {
      facts.machine(
          MachineFacts.of("node" + node, NodeAddressType.INTERNAL_IP, "10.99.0.1" + node));
    }
    return facts;
  }
}
