package dev.slipway.core.facts;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.model.Toleration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
    READY("ready"),
    /**
     * It accepts no new pods, for example before it is drained. Its running pods can still be
     * reached.
     */
    CORDONED("cordoned"),
    /** Its kubelet doesn't report its status, or reports that it isn't ready. */
    NOT_READY("not ready");

    private final String words;

    State(String words) {
      this.words = words;
    }

    /** Returns the name of the state for messages. */
    public String words() {
      return words;
    }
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

  /** Creates a Kubernetes node without labels and taints. */
  public MachineFacts(String name, Map<NodeAddressType, List<String>> addresses, State state) {
    this(name, addresses, state, Map.of(), List.of());
  }

  /** Returns a ready Kubernetes node with one address. */
  public static MachineFacts of(String name, NodeAddressType type, String address) {
    return new MachineFacts(name, Map.of(type, List.of(address)), State.READY);
  }

  /** Returns a copy with another state. */
  @CheckReturnValue
  public MachineFacts withState(State other) {
    return new MachineFacts(name, addresses, other, labels, taints);
  }

  /** Returns whether the Kubernetes node has all of the given labels. */
  public boolean bears(Map<String, String> wanted) {
    return labels.entrySet().containsAll(wanted.entrySet());
  }

  /**
   * Returns whether the taints of the Kubernetes node allow pods with the given tolerations. Free
   * memory and processors aren't considered.
   */
  public boolean admits(List<Toleration> tolerations) {
    return taints.stream().allMatch(taint -> tolerations.stream().anyMatch(taint::isToleratedBy));
  }

  /** Returns the address of a type that is advertised. */
  public Optional<String> address(NodeAddressType type) {
    return addresses.getOrDefault(type, List.of()).stream().findFirst();
  }

  /**
   * Returns the address of the preferred type, or else that of the first type that the Kubernetes
   * node has.
   */
  public Optional<String> addressPreferring(NodeAddressType preferred) {
    return address(preferred)
        .or(() -> addresses.values().stream().flatMap(List::stream).findFirst());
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
