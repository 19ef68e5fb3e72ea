package dev.slipway.it.refusals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the lines of {@code .ci/refusals} with the sites that tests have reached. */
final class Exemptions {
  /** The beginning of a line whose sites tests reach only in some runs. */
  private static final String BY_TIMING = "~ ";

  private final List<String> lines;
  private final List<Result> results;

  /**
   * The coverage of a site.
   *
   * @param name the class and the text of the site. Several sites can have the same name
   */
  record Result(String name, int line, boolean isReached) {}

  Exemptions(List<String> file, List<Result> results) {
    this.lines = file.stream().filter(line -> !line.matches("(#.*)?")).toList();
    this.results = results;
  }

  /** Returns a text for each kind of error, with the sites or the lines of the file. */
  List<String> errors() {
    List<String> unknown = new ArrayList<>();
    List<String> reached = new ArrayList<>();
    List<String> tooWide = new ArrayList<>();
    for (String line : lines) {
      if (sites(line).findAny().isEmpty()) {
        unknown.add(line);
      } else if (!line.startsWith(BY_TIMING)) {
        List<String> needed = unreached(line);
        if (needed.isEmpty()) {
          reached.add(line);
        } else if (sites(line).anyMatch(site -> !isExempt(site, needed))) {
          tooWide.add(line + "\n    + " + String.join("\n    + ", needed));
        }
      }
    }
    return Stream.of(
            error(
                "No test reaches these, and .ci/refusals has no reason for it:",
                results.stream()
                    .filter(site -> !site.isReached() && !isExempt(site, lines))
                    .map(site -> site.name() + " (line " + site.line() + ")")
                    .toList(),
                "add a test to the plain run, such as one in RefusalsSimulationTest"),
            error("These lines of .ci/refusals match no code:", unknown, "remove them"),
            error(
                "Tests reach all that these lines of .ci/refusals match:",
                reached,
                "remove them. If tests reach one only by timing, begin its line with '~ '"),
            error(
                "Tests reach some of what these lines of .ci/refusals match:",
                tooWide,
                "replace each by the lines with + below it"))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns a text with the lines that depend on timing, and that this run hasn't needed. */
  Optional<String> note() {
    return list(
        "In this run, tests have reached these lines of .ci/refusals. Remove those that every run reaches:",
        lines.stream()
            .filter(line -> line.startsWith(BY_TIMING))
            .filter(line -> sites(line).findAny().isPresent() && unreached(line).isEmpty())
            .toList());
  }

  private Stream<Result> sites(String line) {
    return results.stream().filter(site -> isExempt(site, List.of(line)));
  }

  /** Returns the narrowest lines that can replace a line. */
  private List<String> unreached(String line) {
    return sites(line).filter(site -> !site.isReached()).map(Result::name).distinct().toList();
  }

  private static boolean isExempt(Result site, List<String> lines) {
    return lines.stream()
        .map(line -> line.startsWith(BY_TIMING) ? line.substring(BY_TIMING.length()) : line)
        .anyMatch(site.name()::startsWith);
  }

  private static Optional<String> error(String title, List<String> items, String fix) {
    return list(title, items).map(text -> text + "\n  fix: " + fix);
  }

  private static Optional<String> list(String title, List<String> items) {
    return items.isEmpty()
        ? Optional.empty()
        : Optional.of(items.stream().collect(Collectors.joining("\n  - ", title + "\n  - ", "")));
  }
}
