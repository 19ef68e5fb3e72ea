package dev.slipway.verify.internal.existing;

import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.PrintableText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Collects what is left out or changed, with one line for each reason. */
public final class Omissions {
  private static final int MOST_NAMES = 10;

  private final Map<String, Set<String>> names = new LinkedHashMap<>();

  public void add(String reason) {
    names.computeIfAbsent(reason, none -> new TreeSet<>());
  }

  public void add(String reason, Object name) {
    names
        .computeIfAbsent(reason, none -> new TreeSet<>())
        .add(PrintableText.escaped(name.toString()));
  }

  public List<String> lines() {
    return names.entrySet().stream()
        .map(
            line ->
                line.getValue().isEmpty()
                    ? line.getKey()
                    : line.getKey() + ": " + ShortList.of(List.copyOf(line.getValue()), MOST_NAMES))
        .toList();
  }
}
