package dev.slipway.core.planning.internal.address;

import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.facts.MachineFacts.State;
import dev.slipway.core.internal.layout.NodeSelection;
import dev.slipway.core.internal.layout.Racks;
import dev.slipway.core.internal.machine.KubernetesNodes;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.NodeAddressType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the Kubernetes node address that each broker advertises at one listener.
 *
 * <p>A broker keeps its advertised address as long as a Kubernetes node has it, since a change
 * restarts a KRaft broker, and clients remember the old address. New addresses are of one type and
 * belong to schedulable Kubernetes nodes; the least used ones are preferred. Every Kubernetes node
 * accepts connections at a NodePort, so this distributes the connections of clients, and the
 * failure of one Kubernetes node doesn't make every broker unreachable.
 *
 * <p>A new address is that of a Kubernetes node on which brokers may run. If the Kubernetes node of
 * the broker is known, it is that one, or else one in its zone.
 */
public final class NodeAddresses {
  private final List<MachineFacts> kubernetesNodes;

  public NodeAddresses(List<MachineFacts> kubernetesNodes) {
    this.kubernetesNodes = kubernetesNodes;
  }

  /**
   * Returns the host for each broker; an empty text if there is none.
   *
   * @param advertised the host that each broker advertises at present
   * @param running the name of the Kubernetes node of each broker that has one
   */
  List<String> allocate(
      List<Optional<String>> advertised,
      List<Optional<String>> running,
      KafkaSpec kafka,
      NodeAddressType preferred) {
    List<Optional<String>> kept =
        advertised.stream().map(host -> host.filter(this::isStillValid)).toList();
    if (kept.stream().allMatch(Optional::isPresent)) {
      return kept.stream().flatMap(Optional::stream).toList();
    }
    Map<String, Integer> uses = new LinkedHashMap<>();
    List<String> all = candidates(kept.stream().flatMap(Optional::stream).toList(), preferred);
    narrowed(
            all,
            node ->
                NodeSelection.matches(kafka.placement(), node.labels())
                    && KubernetesNodes.admits(node, kafka.placement().tolerations()))
        .forEach(host -> uses.put(host, 0));
    kept.forEach(host -> host.ifPresent(there -> uses.computeIfPresent(there, (any, n) -> n + 1)));
    List<String> hosts = new ArrayList<>();
    String zone = kafka.rackLabel().orElse(Racks.ZONE);
    for (int broker = 0; broker < kept.size(); broker++) {
      List<String> near = nearest(List.copyOf(uses.keySet()), running.get(broker), zone);
      hosts.add(kept.get(broker).orElseGet(() -> leastUsed(near, uses)));
    }
    return Collections.unmodifiableList(hosts);
  }

  /** Returns the hosts of a Kubernetes node, or else those in its zone, or else all. */
  private List<String> nearest(List<String> hosts, Optional<String> name, String zone) {
    for (MachineFacts own : kubernetesNodes) {
      if (name.equals(Optional.of(own.name()))) {
        return narrowed(
            narrowed(
                hosts, node -> Objects.equals(node.labels().get(zone), own.labels().get(zone))),
            own::equals);
      }
    }
    return hosts;
  }

  /** Returns the hosts of the matching Kubernetes nodes; all if none matches. */
  private List<String> narrowed(List<String> hosts, Predicate<MachineFacts> matches) {
    Set<String> addresses =
        kubernetesNodes.stream()
            .filter(matches)
            .flatMap(node -> node.addresses().values().stream().flatMap(List::stream))
            .collect(Collectors.toSet());
    List<String> matching = hosts.stream().filter(addresses::contains).toList();
    return matching.isEmpty() ? hosts : matching;
  }

  /**
   * Returns whether a host is still valid. If Slipway isn't permitted to list Kubernetes nodes,
   * every host counts as valid.
   */
  private boolean isStillValid(String host) {
    return kubernetesNodes.isEmpty() || !kinds(host).isEmpty();
  }

  private static String leastUsed(List<String> hosts, Map<String, Integer> uses) {
    Optional<String> least =
        hosts.stream().min(Comparator.comparing(host -> uses.getOrDefault(host, 0)));
    least.ifPresent(host -> uses.merge(host, 1, Integer::sum));
    return least.orElse("");
  }

  /**
   * Returns the addresses of the type that is in use, otherwise of the preferred type, otherwise of
   * the first type that exists.
   */
  private List<String> candidates(List<String> kept, NodeAddressType preferred) {
    Stream<NodeAddressType> order =
        Stream.of(common(kept), EnumSet.of(preferred), EnumSet.allOf(NodeAddressType.class))
            .flatMap(Set::stream);
    return order
        .map(kind ->
            kubernetesNodes.stream()
                .filter(node -> node.state() == State.READY)
                .flatMap(node -> KubernetesNodes.address(node, kind).stream())
                .toList())
        .filter(addresses -> !addresses.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /**
   * Returns the address types that all of these hosts have in common; none if there are no hosts.
   */
  public Set<NodeAddressType> common(Collection<String> hosts) {
    EnumSet<NodeAddressType> common =
        hosts.isEmpty()
            ? EnumSet.noneOf(NodeAddressType.class)
            : EnumSet.allOf(NodeAddressType.class);
    hosts.forEach(host -> common.retainAll(kinds(host)));
    return common;
  }

  /** Returns the types of an address; none if no Kubernetes node has it. */
  public Set<NodeAddressType> kinds(String host) {
    Set<NodeAddressType> kinds = EnumSet.noneOf(NodeAddressType.class);
    kubernetesNodes.forEach(node -> kinds.addAll(node.kinds(host)));
    return kinds;
  }

  /** Returns the Kubernetes nodes that have an address. */
  Stream<MachineFacts> owners(String host) {
    return kubernetesNodes.stream().filter(node -> !node.kinds(host).isEmpty());
  }

  /** Returns the hosts whose Kubernetes node isn't ready, each with this node. */
  public Map<String, MachineFacts> silent(Collection<String> hosts) {
    Map<String, MachineFacts> silent = new HashMap<>();
    for (String host : hosts) {
      List<MachineFacts> owners = owners(host).toList();
      if (!owners.isEmpty() && owners.stream().allMatch(node -> node.state() == State.NOT_READY)) {
        silent.put(host, owners.get(0));
      }
    }
    return silent;
  }
}
