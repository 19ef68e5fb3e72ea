package dev.slipway.core.internal.machine;

import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.facts.MachineTaint;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.model.Toleration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the labels, taints and addresses of a Kubernetes node. */
public final class KubernetesNodes {
  private KubernetesNodes() {}

  /** Returns whether a Kubernetes node has all of the given labels. */
  public static boolean hasLabels(MachineFacts node, Map<String, String> labels) {
    return node.labels().entrySet().containsAll(labels.entrySet());
  }

  /**
   * Returns whether the taints of a Kubernetes node allow pods with the given tolerations. Free
   * memory and processors aren't considered.
   */
  public static boolean admits(MachineFacts node, List<Toleration> tolerations) {
    return node.taints().stream()
        .allMatch(taint -> tolerations.stream().anyMatch(given -> tolerates(given, taint)));
  }

  private static boolean tolerates(Toleration toleration, MachineTaint taint) {
    return toleration.key().equals(taint.key())
        && toleration.value().map(taint.value()::equals).orElse(true)
        && toleration.effect().map(taint.effect()::equals).orElse(true);
  }

  /** Returns the address of a type that is advertised. */
  public static Optional<String> address(MachineFacts node, NodeAddressType type) {
    return node.addresses().getOrDefault(type, List.of()).stream().findFirst();
  }

  /**
   * Returns the address of the preferred type, or else that of the first type that the Kubernetes
   * node has.
   */
  public static Optional<String> addressPreferring(MachineFacts node, NodeAddressType preferred) {
    return address(node, preferred)
        .or(() -> node.addresses().values().stream().flatMap(List::stream).findFirst());
  }
}
