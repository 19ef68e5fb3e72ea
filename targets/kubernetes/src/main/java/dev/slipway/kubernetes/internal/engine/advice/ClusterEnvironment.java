package dev.slipway.kubernetes.internal.engine.advice;

import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.internal.machine.KubernetesNodes;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.kubernetes.mesh.Visible;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The properties of a Kubernetes cluster that determine which exposures work, as one account can
 * read them from one place.
 *
 * @param distribution the distribution or provider of the cluster
 * @param kubernetesNodes the Kubernetes nodes that accept pods
 * @param answering the addresses of these nodes and of the load balancer that were reached from
 *     here
 * @param podSecurity the Pod Security level that the brokers' namespace enforces
 * @param balancer the existing Service that shows best whether load balancers get addresses
 * @param installed the name of an installed load balancer implementation
 * @param forwarding true if the account may forward ports of pods
 */
record ClusterEnvironment(
    KubernetesDistribution distribution,
    Visible<List<MachineFacts>> kubernetesNodes,
    Set<String> answering,
    Visible<String> podSecurity,
    Visible<LoadBalancerStatus> balancer,
    Optional<String> installed,
    boolean forwarding) {
  /**
   * Returns the addresses that brokers advertise if every Kubernetes node forwards to them. All
   * have the first address type that any node has.
   */
  static List<String> addressesOfAny(List<MachineFacts> kubernetesNodes) {
    return Stream.of(NodeAddressType.values())
        .map(kind -> addresses(kubernetesNodes, kind))
        .filter(addresses -> !addresses.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** Returns the addresses that brokers advertise if each one uses its own Kubernetes node. */
  static List<String> addressesOfOwn(List<MachineFacts> kubernetesNodes) {
    return addresses(kubernetesNodes, NodeAddressType.INTERNAL_IP);
  }

  private static List<String> addresses(List<MachineFacts> kubernetesNodes, NodeAddressType kind) {
    return kubernetesNodes.stream()
        .flatMap(node -> KubernetesNodes.address(node, kind).stream())
        .toList();
  }
}
