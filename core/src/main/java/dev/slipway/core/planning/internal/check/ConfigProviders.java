package dev.slipway.core.planning.internal.check;

import dev.slipway.core.plan.NodePlan;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The configuration providers of some nodes. Kafka resolves no other placeholders than theirs.
 *
 * @param ofFiles the names that each configuration file declares
 */
record ConfigProviders(Set<Set<String>> ofFiles) {
  /** The providers of topics and of ZooKeeper, whose settings are never resolved. */
  static final ConfigProviders NONE = new ConfigProviders(Set.of(Set.of()));

  private static final String SETTING = "config.providers";
  private static final Pattern START = Pattern.compile("\\$\\{(?:([^${}:]*+):[^${}]*+})?");

  /** Returns the providers in the planned files of some nodes. */
  static ConfigProviders of(List<? extends NodePlan> nodes) {
    return new ConfigProviders(
        nodes.stream()
            .map(node -> names(node.config().value(SETTING).orElse("")))
            .collect(Collectors.toSet()));
  }

  private static Set<String> names(String declared) {
    return Stream.of(declared.split(",", -1))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toSet());
  }

  /** Checks whether a value has a placeholder that one of the nodes can't fill. */
  boolean leavesPlaceholder(String value) {
    return START
        .matcher(value)
        .results()
        .map(found -> found.group(1))
        .anyMatch(provider ->
            ofFiles.stream().anyMatch(names -> provider == null || !names.contains(provider)));
  }
}
