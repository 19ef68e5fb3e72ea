package dev.slipway.it.api;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the internal types in two texts of {@link PublicApi}. */
final class InternalApiGrowth {
  private InternalApiGrowth() {}

  /**
   * Returns the added lines of the types that are internal in either text, and of their nested
   * types. A deprecation adds nothing.
   */
  static List<String> between(String released, String present) {
    Set<String> internal =
        Stream.concat(released.lines(), present.lines())
            .filter(line -> !line.startsWith(" ") && line.endsWith(" internal"))
            .map(InternalApiGrowth::type)
            .collect(Collectors.toSet());
    return ApiDifference.between(withoutDeprecation(released), withoutDeprecation(present)).stream()
        .filter(line -> line.startsWith("+ "))
        .map(line -> line.substring("+ ".length()))
        .filter(line ->
            internal.stream()
                .anyMatch(type -> type(line).equals(type) || line.startsWith(type + "$")))
        .toList();
  }

  private static String type(String line) {
    return line.substring(0, line.indexOf(':'));
  }

  private static String withoutDeprecation(String text) {
    return text.replaceAll(" deprecated\\b", "");
  }
}
