package dev.slipway.kubernetes.mesh;

import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.TrafficEdge;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An allow rule that a single mesh policy can express: each of these identities may connect to each
 * of these ports.
 *
 * @param to the member of the cluster that has the ports
 * @param purpose the purpose, which ends the policy's name, such as {@code clients}
 * @param ports the ports, in order
 * @param sources the identities, in order; empty if all clients may connect, with or without an
 *     identity
 */
public record Admission(
    Party.Member to, String purpose, List<Integer> ports, List<ServiceAccount> sources) {
  private static final Comparator<ServiceAccount> BY_NAME =
      Comparator.comparing(ServiceAccount::toString);

  /** Copies the lists. */
  public Admission {
    ports = List.copyOf(ports);
    sources = List.copyOf(sources);
  }

  /** Checks whether all clients may connect, as to a listener for external clients. */
  public boolean ofAnybody() {
    return sources.isEmpty();
  }

  /**
   * Returns the allow rules for a traffic graph. Each edge to a member of the cluster is in exactly
   * one of them.
   */
  public static List<Admission> of(List<TrafficEdge> traffic) {
    Map<Group, Map<Integer, Set<ServiceAccount>>> groups = new LinkedHashMap<>();
    List<Set<ServiceAccount>> ofAnybody = new ArrayList<>();
    for (TrafficEdge edge : traffic) {
      if (edge.to() instanceof Party.Member member && !isPastTheMesh(edge)) {
        Set<ServiceAccount> sources =
            groups
                .computeIfAbsent(new Group(member, purpose(edge.reason())), any -> new TreeMap<>())
                .computeIfAbsent(edge.port(), any -> new TreeSet<>(BY_NAME));
        if (edge.from() instanceof Party.Member from) {
          sources.add(from.identity());
        } else if (edge.from() instanceof Party.Peer from) {
          sources.add(from.identity());
        } else {
          ofAnybody.add(sources);
        }
      }
    }
    // An empty set permits all clients, so single identities are redundant.
    ofAnybody.forEach(Set::clear);
    List<Admission> admissions = new ArrayList<>();
    groups.forEach((group, sources) -> admissions.addAll(products(group, sources)));
    return admissions;
  }

  /**
   * Checks whether the traffic bypasses the sidecar. Probes of the kubelet and forwarded ports
   * arrive at the loopback interface, which no sidecar guards.
   */
  private static boolean isPastTheMesh(TrafficEdge edge) {
    return edge.from() instanceof Party.Machine;
  }

  /** Returns one rule for all ports that have the same sources. */
  private static List<Admission> products(
      Group group, Map<Integer, Set<ServiceAccount>> sourcesOfPorts) {
    Map<Set<ServiceAccount>, List<Integer>> ports = new LinkedHashMap<>();
    sourcesOfPorts.forEach(
        (port, sources) -> ports.computeIfAbsent(sources, any -> new ArrayList<>()).add(port));
    List<Admission> admissions = new ArrayList<>();
    ports.forEach((sources, numbers) ->
        admissions.add(
            new Admission(
                group.to,
                ports.size() == 1 ? group.purpose : group.purpose + "-" + numbers.get(0),
                numbers,
                List.copyOf(sources))));
    return admissions;
  }

  private static String purpose(TrafficEdge.Reason reason) {
    return switch (reason) {
      case PEER, ELECTION, METADATA -> "peers";
      case CLIENT -> "clients";
      case INTER_BROKER -> "internal";
      case PROBE -> "probes";
      case EXTERNAL -> "external";
      case METRICS -> "metrics";
    };
  }

  private record Group(Party.Member to, String purpose) {}
}
