package dev.slipway.embedded;

import dev.slipway.core.internal.listener.ListenerNeeds;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.PlannedSetting;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The conditions under which clusters can use the same child JVM, or the warm server. */
final class WarmStart {
  /** The settings that name files, or whose values come from files and the environment. */
  private static final String OF_THE_ENVIRONMENT =
      "config\\.providers.*|.*\\.(dirs?|file|location|path|url)";

  private WarmStart() {}

  /**
   * Checks whether the cluster connects to the warm server. Named ports must be free as soon as
   * their run has ended, so such a cluster ends with its own JVM.
   */
  static boolean usesServer(ClusterSpec spec, EmbeddedOptions options) {
    return (options.reuse().isPresent()
            || (options.sharesJvm()
                && options.startsWarm()
                && !options.processPerNode()
                && options.plugins().isEmpty()))
        && ListenerNeeds.of(spec).namedPorts().isEmpty();
  }

  /** Checks whether the warm server can host the nodes, if it has the memory. */
  static boolean fitsServer(ClusterPlan plan, EmbeddedOptions options) {
    return new JvmMemory(options, plan).isShared()
        && staticSettings(plan, options).filter(Map::isEmpty).isPresent()
        && plan.nodes().stream()
            .flatMap(node -> node.config().settings().stream())
            .filter(setting -> setting.origin() == PlannedSetting.Origin.USER)
            .noneMatch(setting -> setting.key().matches(OF_THE_ENVIRONMENT));
  }

  /**
   * Returns the settings that clusters must have in common, since ZooKeeper keeps them in static
   * fields. It is empty if the cluster needs a JVM of its own.
   */
  static Optional<Map<String, String>> staticSettings(ClusterPlan plan, EmbeddedOptions options) {
    boolean isOwn =
        !options.startsWarm()
            || options.processPerNode()
            || options.data().isPresent()

            // With a comma, the path of the data is relative to the working folder.
            || plan.nodes().get(0).folder().contains(",")
            // Plug-ins may have any static state, and ZooKeeper keeps its first trust store.
            || !options.plugins().isEmpty()
            || (!plan.servers().isEmpty() && SecurityPlan.of(plan).isPresent());
    return isOwn
        ? Optional.empty()
        : Optional.of(
            plan.servers().stream()
                .limit(1)
                .flatMap(server -> server.config().settings().stream())
                .filter(setting -> setting.origin() == PlannedSetting.Origin.USER)
                .collect(Collectors.toMap(PlannedSetting::key, PlannedSetting::value)));
  }

  /**
   * Checks whether the cluster can run beside others. The child keeps the credentials of only one
   * cluster.
   */
  static boolean allowsOtherClusters(ClusterPlan plan, EmbeddedOptions options) {
    return (options.sharesJvm() || options.reuse().isPresent())
        && staticSettings(plan, options).isPresent()
        && SecurityPlan.of(plan).isEmpty()
        && plan.listeners().stream()
            .allMatch(listener -> listener.security() instanceof ListenerProtocol.Plaintext);
  }
}
