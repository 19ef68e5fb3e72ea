package dev.slipway.core.internal.plan;

import dev.slipway.core.plan.ClusterPlan;
import java.util.List;

/** Finds the namespaces of client applications in a plan. */
public final class ClientNamespaces {
  private ClientNamespaces() {}

  /**
   * Returns the namespaces of client applications in which DNS aliases for the brokers are created,
   * each once. They are neither created nor deleted for the aliases, but may also contain nodes of
   * the cluster.
   */
  public static List<String> of(ClusterPlan plan) {
    return plan.listeners().stream()
        .flatMap(listener -> listener.allotment().stream())
        .flatMap(given -> given.needs().clientNamespace().stream())
        .distinct()
        .sorted()
        .toList();
  }
}
