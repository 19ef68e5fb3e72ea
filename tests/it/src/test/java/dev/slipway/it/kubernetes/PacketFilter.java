package dev.slipway.it.kubernetes;

import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.TrafficEdge;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Restricts connections between pods to the edges of a traffic graph, by iptables on every
 * Kubernetes node. Connections of the Kubernetes nodes and from outside the cluster stay allowed.
 */
final class PacketFilter implements AutoCloseable {
  private static final String CHAIN = "SLIPWAY-GRAPH";
  private static final String NEXT = CHAIN + "-NEXT";

  private final NodeShell nodeShell;

  PacketFilter(NodeShell nodeShell) {
    this.nodeShell = nodeShell;
  }

  /**
   * Replaces the allowed connections between these pods. Open connections that aren't allowed are
   * cut, too.
   */
  void allow(Collection<TrafficEdge> edges, Collection<Pod> pods) {
    StringBuilder rules = new StringBuilder();
    rules.append("iptables -N %s\n".formatted(NEXT));
    for (TrafficEdge edge : edges) {
      String from = addresses(pods, pod -> matches(edge.from(), pod));
      String to = addresses(pods, pod -> matches(edge.to(), pod));
      if (!from.isEmpty() && !to.isEmpty()) {
        rules.append(
            "iptables -A %s -p tcp -s %s -d %s --dport %d -j ACCEPT\n"
                .formatted(NEXT, from, to, edge.port()));
        rules.append(
            "iptables -A %s -p tcp -s %s --sport %d -d %s -j ACCEPT\n"
                .formatted(NEXT, to, edge.port(), from));
      }
    }
    String all = addresses(pods, pod -> true);
    rules.append("iptables -A %s -p tcp -s %s -d %s -j DROP\n".formatted(NEXT, all, all));
    rules.append("iptables -I FORWARD -j %s\n".formatted(NEXT));
    rules.append(deletionScript());
    rules.append("iptables -E %s %s\n".formatted(NEXT, CHAIN));
    nodeShell.run(rules.toString());
  }

  private static String deletionScript() {
    return """
    while iptables -D FORWARD -j CHAIN 2>/dev/null; do :; done
    if iptables -F CHAIN 2>/dev/null; then iptables -X CHAIN; fi
    """
        .replace("CHAIN", CHAIN);
  }

  /**
   * Checks whether a pod is a peer of the traffic graph. Kubernetes nodes and external clients have
   * no pod.
   */
  static boolean matches(Party party, Pod pod) {
    ServiceAccount account =
        new ServiceAccount(pod.getSpec().getServiceAccountName(), pod.getMetadata().getNamespace());
    return (party instanceof Party.Member member && member.identity().equals(account))
        || (party instanceof Party.Peer peer && peer.identity().equals(account));
  }

  private static String addresses(Collection<Pod> pods, Predicate<Pod> which) {
    return pods.stream()
        .filter(which)
        .map(pod -> pod.getStatus().getPodIP())
        .collect(Collectors.joining(","));
  }

  @Override
  public void close() {
    nodeShell.run(deletionScript());
  }
}
