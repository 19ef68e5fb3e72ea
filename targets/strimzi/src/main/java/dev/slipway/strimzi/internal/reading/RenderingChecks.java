package dev.slipway.strimzi.internal.reading;

import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.text.UserText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Refuses files that a tool has to render, or that belong to several environments. Each fix names
 * the whole overlay or chart, and the sources beside it.
 *
 * @param overlays the kustomizations with resources that no other one includes
 * @param plainFiles the files with resources that no kustomization lists
 */
record RenderingChecks(List<Kustomization> overlays, List<Path> plainFiles) {
  private static final int MAX_NAMES = 10;
  private static final Pattern TEMPLATE = Pattern.compile("(?m)^[^#\\r\\n]*\\{\\{");

  /** Refuses overlays that differ and have a file in common, unless the caller has named both. */
  void requireOneEnvironment(Predicate<Kustomization> isNamed) {
    Map<Path, List<Kustomization>> byFile = new TreeMap<>();
    for (Kustomization overlay : overlays) {
      overlay
          .files()
          .keySet()
          .forEach(file -> byFile.computeIfAbsent(file, none -> new ArrayList<>()).add(overlay));
    }
    Set<List<Path>> compared = new HashSet<>();
    byFile.forEach((file, users) -> {
      if (users.size() > 1
          && compared.add(users.stream().map(Kustomization::file).toList())
          && !users.stream().allMatch(isNamed)
          && differ(users)) {
        throw new IllegalArgumentException(
            file
                + ": "
                + users.size()
                + " overlays include this file, but a specification describes one environment\n  fix: read one of these: "
                + ShortList.of(users.stream().map(RenderingChecks::source).toList(), MAX_NAMES)
                + otherSources(users.stream().map(RenderingChecks::source).toList()));
      }
    });
  }

  private static boolean differ(List<Kustomization> overlays) {
    return overlays.stream()
        .anyMatch(overlay ->
            overlay.obstacle().isPresent()
                || !overlay.files().keySet().equals(overlays.get(0).files().keySet()));
  }

  void requirePlainOverlays() {
    for (Kustomization overlay : overlays) {
      if (overlay.obstacle().isPresent()) {
        throw notRendered(overlay, overlay.obstacle().get());
      }
    }
  }

  IllegalArgumentException notRendered(Kustomization overlay, String cause) {
    return new IllegalArgumentException(
        cause
            + ". Slipway reads only plain resources in local files, and applies no kustomization.\n  fix: read the output of "
            + overlay.command()
            + otherSources(List.of(source(overlay))));
  }

  void requireNoTemplate(Path file, CharSequence text) {
    Matcher template = TEMPLATE.matcher(text);
    if (chart(file).isPresent() && template.find()) {
      throw new IllegalArgumentException(
          file
              + ", line "
              + UserText.lineAt(text, template.end())
              + ": The file is a template of a Helm chart, and not plain YAML.\n  fix: read "
              + source(file)
              + otherSources(List.of(source(file))));
    }
  }

  private String otherSources(List<String> advised) {
    Set<String> others = new LinkedHashSet<>();
    overlays.forEach(overlay -> others.add(source(overlay)));
    plainFiles.forEach(file -> others.add(source(file)));
    advised.forEach(others::remove);
    return others.isEmpty()
        ? ""
        : "\n  also pass each of these sources that belongs to the same environment: "
            + ShortList.of(List.copyOf(others), MAX_NAMES);
  }

  private static String source(Kustomization overlay) {
    return overlay.obstacle().isPresent()
        ? "the output of " + overlay.command()
        : overlay.folder().toString();
  }

  private static String source(Path file) {
    return chart(file)
        .map(chart -> "the output of helm template " + ShellArgument.of(chart))
        .orElse(file.toString());
  }

  /**
   * Returns the chart of a template. For a subchart it is the outermost parent, which sets its
   * values.
   */
  private static Optional<Path> chart(Path file) {
    Path absolute = file.toAbsolutePath().normalize();
    Optional<Path> chart = Optional.empty();
    for (Path folder = absolute.getParent(); folder != null; folder = folder.getParent()) {
      if (absolute.startsWith(folder.resolve(chart.isEmpty() ? "templates" : "charts"))
          && Files.exists(folder.resolve("Chart.yaml"))) {
        chart = Optional.of(folder);
      }
    }
    return chart;
  }
}
