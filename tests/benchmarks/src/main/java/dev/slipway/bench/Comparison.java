package dev.slipway.bench;

import dev.slipway.bench.Machine.Run;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A table whose rows compare tests with a baseline, from the launch of a JVM to its exit. The two
 * sides run in turn, and each has its own {@link Machine}.
 */
final class Comparison {
  private final int runs;
  private final Predicate<String> isSelected;
  private final StringBuilder table =
      new StringBuilder(
"""
| | seconds | processor seconds | MiB | processor seconds after the exit |
|---|---|---|---|---|
""");

  /** Two projects, each as the arguments of a JVM that runs its tests. */
  record Pair(List<String> baseline, List<String> measured) {}

  /**
   * Creates an empty table.
   *
   * @param arguments the number of runs, and a regular expression for the names of the rows
   */
  Comparison(String[] arguments) {
    runs = Integer.parseInt(arguments[0]);
    isSelected = Pattern.compile(arguments[1]).asPredicate();
  }

  /** Measures tests on a machine on which they have run once before. */
  void again(String name, Callable<Pair> projects) throws Exception {
    if (!isSelected.test(name)) {
      return;
    }
    Pair pair = projects.call();
    try (Machine ofBaseline = new Machine();
        Machine ofMeasured = new Machine()) {
      ofBaseline.run(pair.baseline(), 1);
      ofMeasured.run(pair.measured(), 1);
      addRow(
          name, () -> ofBaseline.run(pair.baseline(), 1), () -> ofMeasured.run(pair.measured(), 1));
    }
  }

  /** Measures tests in some JVMs at once, each time on a machine without a cache and a server. */
  void fresh(String name, int forks, Callable<Pair> projects) throws Exception {
    if (isSelected.test(name)) {
      Pair pair = projects.call();
      addRow(name, () -> runFresh(pair.baseline(), forks), () -> runFresh(pair.measured(), forks));
    }
  }

  private static Run runFresh(List<String> arguments, int forks)
      throws IOException, InterruptedException {
    try (Machine machine = new Machine()) {
      return machine.run(arguments, forks);
    }
  }

  private void addRow(String name, Callable<Run> runBaseline, Callable<Run> runMeasured)
      throws Exception {
    List<Run> baseline = new ArrayList<>();
    List<Run> measured = new ArrayList<>();
    for (int run = 0; run < runs; run++) {
      baseline.add(runBaseline.call());
      measured.add(runMeasured.call());
      System.out.printf(
          "%s: %.2f and %.2f s%n", name, baseline.get(run).seconds(), measured.get(run).seconds());
    }
    String row =
        String.format(
            Locale.ROOT,
            "| %s | %s | %s | %s | %.1f |\n",
            name,
            cell("%.2f", baseline, measured, Run::seconds),
            cell("%.1f", baseline, measured, Run::cpuSeconds),
            cell("%.0f", baseline, measured, Run::mebibytes),
            median(measured, Run::cpuSecondsAfterwards));
    System.out.print(row);
    table.append(row);
  }

  private String cell(
      String format, List<Run> baseline, List<Run> measured, Function<Run, Double> value) {
    List<Double> ratios =
        IntStream.range(0, runs)
            .mapToObj(run -> value.apply(measured.get(run)) / value.apply(baseline.get(run)))
            .toList();
    return String.format(
        Locale.ROOT,
        format + " and " + format + ": %.2f (%.2f-%.2f)",
        median(baseline, value),
        median(measured, value),
        Medians.median(ratios),
        Collections.min(ratios),
        Collections.max(ratios));
  }

  private static double median(List<Run> runs, Function<Run, Double> value) {
    return Medians.median(runs.stream().map(value).toList());
  }

  void print() {
    System.out.printf(
        "%n%s%nMedians of %d runs of the baseline and of the test; median and range of their ratios."
            + " %d processors, JDK %s.%n",
        table, runs, Runtime.getRuntime().availableProcessors(), Runtime.version());
  }
}
