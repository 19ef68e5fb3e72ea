package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.plan.WorkloadPlan;
import java.util.Optional;

/**
 * Keeps an adopted node from starting without its data. The guard is in effect while the ConfigMap
 * of the takeover exists, so its end restarts no pod.
 */
public final class DataGuard {
  /** The variable that has a value during a takeover. */
  public static final String VARIABLE = "SLIPWAY_TAKEOVER";

  /** The key of the ConfigMap from which {@link #VARIABLE} comes. */
  public static final String KEY = "phase";

  private DataGuard() {}

  /**
   * Returns the name of the ConfigMap that exists in each namespace of a cluster during its
   * takeover.
   */
  public static String configMap(String cluster) {
    return cluster + "-takeover";
  }

  /** Checks whether the nodes have the guard. */
  public static boolean appliesTo(WorkloadPlan nodes) {
    return nodes.spec().layout().adopted();
  }

  /**
   * Returns the command that ends a container whose data folder lacks a file; empty for nodes
   * without the guard.
   */
  static Optional<String> command(Workload workload, String file) {
    String path = workload.folder() + "/" + file;
    return Optional.of(
            "if [ -n \"${%s:-}\" ] && [ ! -e %s ]; then echo 'ERROR The volume lacks %s (expected: the data of the node that is taken over)'; exit 1; fi"
                .formatted(VARIABLE, path, path))
        .filter(command -> appliesTo(workload.plan()));
  }
}
