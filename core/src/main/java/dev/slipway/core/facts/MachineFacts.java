package dev.slipway.core.facts;

import dev.slipway.core.model.NodeAddressType;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * A node of a Kubernetes cluster.
 *
 * @param name the name of the Kubernetes node
 * @param addresses the addresses of each type; the first one of a type is advertised
 * @param state the state of the Kubernetes node
 * @param labels the labels, as far as they are known
 * @param taints the taints, which keep pods without a matching toleration away
 */
public record MachineFacts(
    String name,
    Map<NodeAddressType, List<String>> addresses,
    State state,
    Map<String, String> labels,
    List<MachineTaint> taints) {
  /** The state of a Kubernetes node, which decides whether its addresses are advertised. */
  public enum State {
    /** New pods can be scheduled on it. */
    READY,
    /**
     * It accepts no new pods, for example before it is drained. Its running pods can still be
     * reached.
     */
    CORDONED,
    /** Its kubelet doesn't report its status, or reports that it isn't ready. */
    NOT_READY
  }

  /** Copies the collections, and sorts the addresses in the order of {@link NodeAddressType}. */
  public MachineFacts {
    EnumMap<NodeAddressType, List<String>> copy = new EnumMap<>(NodeAddressType.class);
    addresses.forEach((type, values) -> {
      if (!values.isEmpty()) {
        copy.put(type, List.copyOf(values));
      }
    });
    addresses = Collections.unmodifiableMap(copy);
    labels = Map.copyOf(labels);
    taints = List.copyOf(taints);
  }

  /** Returns a ready Kubernetes node with one address. */
  public static MachineFacts of(String name, NodeAddressType type, String address) {
    return new MachineFacts(name, Map.of(type, List.of(address)), State.READY, Map.of(), List.of());
  }

  /**
   * Returns the types of an address. It is empty if the Kubernetes node doesn't have the address.
   */
  public List<NodeAddressType> kinds(String address) {
    return addresses.entrySet().stream()
        .filter(entry -> entry.getValue().contains(address))
        .map(Map.Entry::getKey)
        .toList();
  }
}
