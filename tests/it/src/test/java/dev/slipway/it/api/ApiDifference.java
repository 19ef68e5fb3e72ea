package dev.slipway.it.api;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Compares two texts of {@link PublicApi} and lists the removed and added members. */
final class ApiDifference {
  private ApiDifference() {}

  /**
   * Returns the removed and added lines, marked by a minus or a plus. Each line has the name of the
   * member's type.
   */
  static List<String> between(String before, String after) {
    Set<String> old = withTypeNames(before);
    Set<String> now = withTypeNames(after);
    return Stream.concat(
            old.stream().filter(line -> !now.contains(line)).map(line -> "- " + line),
            now.stream().filter(line -> !old.contains(line)).map(line -> "+ " + line))
        .sorted((one, other) -> one.substring(2).compareTo(other.substring(2)))
        .toList();
  }

  private static Set<String> withTypeNames(String text) {
    Set<String> lines = new TreeSet<>();
    String type = "";
    for (String line : text.lines().toList()) {
      if (!line.startsWith(" ")) {
        type = line.substring(0, line.indexOf(':') + 1);
      }
      lines.add(line.startsWith(" ") ? type + line.substring(1) : line);
    }
    return lines;
  }
}
