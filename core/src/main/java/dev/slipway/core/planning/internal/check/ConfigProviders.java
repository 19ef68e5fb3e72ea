package dev.slipway.core.planning.internal.check;

import dev.slipway.core.plan.Advertised;
import dev.slipway.core.planning.internal.input.PlanningContext;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The configuration providers of a node. Kafka resolves no other placeholders than theirs. */
record ConfigProviders(Set<String> names) {
  /** The providers of topics and of ZooKeeper, whose settings nobody resolves. */
  static final ConfigProviders NONE = new ConfigProviders(Set.of());

  /** The providers that an operator declares in every node, by the name of its target. */
  private static final Map<String, Set<String>> OF_TARGETS =
      Map.of("strimzi", Set.of("strimzienv", "strimzifile", "strimzidir", "strimzisecrets"));

  private static final String SETTING = "config.providers";
  private static final Pattern START = Pattern.compile("\\$\\{(?:([^${}:]*+):[^${}]*+})?");

  /** Returns the providers that the user, the target or Slipway declares. */
  static ConfigProviders of(Map<String, String> settings, PlanningContext inputs) {
    return new ConfigProviders(
        Stream.concat(
                Stream.of(settings, inputs.facts().kafkaDefaults())
                    .flatMap(
                        declared -> Stream.of(declared.getOrDefault(SETTING, "").split(",", -1)))
                    .map(String::strip)
                    .filter(name -> !name.isEmpty()),
                Stream.concat(
                    Stream.of(Advertised.OfMachine.PROVIDER),
                    OF_TARGETS.getOrDefault(inputs.facts().target(), Set.of()).stream()))
            .collect(Collectors.toSet()));
  }

  /** Checks whether a value has a placeholder that none of the providers fills. */
  boolean leavesPlaceholder(String value) {
    return START
        .matcher(value)
        .results()
        .anyMatch(found -> found.group(1) == null || !names.contains(found.group(1)));
  }
}
