package dev.slipway.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The durations in seconds of alternating variants of one task. */
final class Medians {
  private final Map<String, List<Double>> seconds = new LinkedHashMap<>();

  void add(String variant, long begin) {
    double taken = (System.nanoTime() - begin) / 1e9;
    seconds.computeIfAbsent(variant, first -> new ArrayList<>()).add(taken);
    System.out.printf("%s: %.2f s%n", variant, taken);
  }

  /** Prints a table that also compares the first variant with the others. */
  void print() {
    System.out.printf("%n| | median s | least | most | first / this |%n|---|---|---|---|---|%n");
    double first = median(seconds.values().iterator().next());
    seconds.forEach((variant, taken) ->
        System.out.printf(
            "| %s | %.2f | %.2f | %.2f | %.2f |%n",
            variant,
            median(taken),
            Collections.min(taken),
            Collections.max(taken),
            first / median(taken)));
  }

  static double median(List<Double> values) {
    return values.stream().sorted().toList().get(values.size() / 2);
  }
}
