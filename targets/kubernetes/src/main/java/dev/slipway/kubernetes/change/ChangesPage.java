package dev.slipway.kubernetes.change;

import static dev.slipway.core.internal.text.PrintableText.markup;

import dev.slipway.core.internal.warning.WarningTexts;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Renders changes as an HTML page without scripts and links. */
final class ChangesPage {
  private static final String HEAD =
      """
      <!doctype html>
      <html lang="en">
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>Changes</title>
      <style>
      :root { color-scheme: light dark }
      body { max-width: 60rem; margin: auto; padding: 1rem; font: 1rem/1.5 system-ui, sans-serif; overflow-wrap: anywhere }
      h2 { margin: 1.25rem 0 0; font-size: 1.1rem }
      p { margin: 0; opacity: .75 }
      .REMOVE, .REFUSE, .RESTART { color: light-dark(#cf222e, #ff7b72) }
      </style>
      <h1>Changes</h1>
      """;

  private ChangesPage() {}

  static String of(Changes changes) {
    return HEAD
        + section("Summary", changes.summary().lines())
        + section("Warnings", WarningTexts.of(changes.warnings()))
        + (changes.isEmpty()
            ? (changes.summary().notCompared().isEmpty() ? "<p>Nothing to change.</p>\n" : "")
            : changes.steps().stream()
                .map(ChangesPage::step)
                .collect(Collectors.joining("", "<ol>\n", "</ol>\n")))
        + "</html>\n";
  }

  private static String section(String title, List<String> lines) {
    return lines.isEmpty()
        ? ""
        : lines.stream()
            .map(line -> "<li>" + markup(line) + "</li>\n")
            .collect(Collectors.joining("", "<h2>" + title + "</h2><ul>\n", "</ul>\n"));
  }

  private static String step(Step step) {
    return "<li><h2>%s</h2><p>%s</p><ul>\n%s</ul></li>\n"
        .formatted(
            markup(step.title()),
            markup(step.effect()),
            step.changes().stream()
                .map(change ->
                    "<li><b class=\"%s\">%s</b> <code>%s</code>: %s</li>\n"
                        .formatted(
                            change.action(),
                            change.action().name().toLowerCase(Locale.ROOT),
                            markup(change.object()),
                            markup(change.why())))
                .collect(Collectors.joining()));
  }
}
