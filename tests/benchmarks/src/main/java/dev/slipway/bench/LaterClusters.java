package dev.slipway.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The times of the second to fifth cluster of a JVM, which is warm by then. */
final class LaterClusters {
  private static final double GOAL = 0.9;

  private final Map<String, List<String>> commands = new LinkedHashMap<>();
  private final Map<String, List<Double>> first = new HashMap<>();
  private final Map<String, List<Double>> closed = new HashMap<>();

  /** Adds the command of a fixture. The others are compared with the first one. */
  void add(String name, List<String> command) {
    List<String> later = new ArrayList<>(command);
    later.add(1, "-Dbench.later=true");
    commands.put(name, later);
  }

  /** Runs each fixture once. */
  void measure(Path errors) throws IOException, InterruptedException {
    for (Map.Entry<String, List<String>> fixture : commands.entrySet()) {
      String[] seconds = StartRun.output(fixture.getValue(), errors, "later ").split(" ", -1);
      of(first, fixture.getKey()).add(Double.valueOf(seconds[0]));
      of(closed, fixture.getKey()).add(Double.valueOf(seconds[1]));
      System.out.printf("later clusters, %-30s %s%n", fixture.getKey(), List.of(seconds));
    }
  }

  private static List<Double> of(Map<String, List<Double>> times, String name) {
    return times.computeIfAbsent(name, none -> new ArrayList<>());
  }

  /** Appends the table, and checks whether all rows meet the goal. */
  boolean report(StringBuilder table) {
    if (commands.isEmpty()) {
      return true;
    }
    table.append(
        "\n\n| second to fifth cluster | first message s | closed s | closed / Spring |\n|---|---|---|---|\n");
    String baseline = commands.keySet().iterator().next();
    boolean met = true;
    for (String name : commands.keySet()) {
      double ratio = Medians.median(of(closed, name)) / Medians.median(of(closed, baseline));
      table.append(
          "| %s | %.2f | %.2f | %.2f |%n"
              .formatted(
                  name, Medians.median(of(first, name)), Medians.median(of(closed, name)), ratio));
      met &= name.equals(baseline) || ratio <= GOAL;
    }
    table.append(
        "%n%s: later clusters within %.2f times Spring's".formatted(met ? "met" : "MISSED", GOAL));
    return met;
  }
}
