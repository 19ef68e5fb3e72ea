package dev.slipway.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures how soon a test can begin: three servers and three brokers of Slipway in comparison with
 * other tools, each in a new JVM, in turn. Each tool has its own class path. Needs Linux, and Maven
 * to resolve the other tools.
 *
 * <p>The exit code is 0 if the goals are met, 1 if not, and 2 if other processes kept the computer
 * too busy for a verdict: then times mean little, and ratios not much more.
 */
public final class StartBenchmark {
  /** The share of one CPU that other processes may use during an undisturbed run. */
  private static final double DISTURBED = 0.2;

  /** The simulated time between two test runs, in which a reused cluster removes their topics. */
  private static final Duration BETWEEN_TEST_RUNS = Duration.ofSeconds(1);

  private static final String BASELINE = "spring-kafka-test, 1 + 3";
  private static final String KRAFT = "without ZooKeeper, one JVM";
  private static final String SECURED = "without ZooKeeper, secured";
  private static final String PAGE = "without ZooKeeper, page open";
  private static final String KAFKA_4 = "Kafka 4.3, one JVM";
  private static final String FIRST_EVER = "one JVM, first start ever";
  private static final String REUSED = "reused";
  private static final String REUSED_AFTER_KILL = "reused, the run before killed";
  private static final String REUSED_KRAFT = "reused, without ZooKeeper";
  private static final String KRAFT_BASELINE = "spring-kafka-test 4.1, KRaft 3";

  private final Path sources;
  private final Path work;
  private final String slipway;
  private final int runs;
  private final Map<String, List<String>> variants = new LinkedHashMap<>();
  private final Map<String, List<StartRun>> measured = new LinkedHashMap<>();

  private final LaterClusters later = new LaterClusters();

  private StartBenchmark(Path sources, Path work, String slipway, int runs) {
    this.sources = sources;
    this.work = work;
    this.slipway = slipway;
    this.runs = runs;
  }

  /**
   * Measures the fixtures and exits with 0 if the goals are met.
   *
   * @param arguments the number of runs of each fixture, the folder of the fixtures, a folder for
   *     temporary files, Slipway's class path, and a regular expression for the names of the
   *     fixtures to measure. That of Spring with ZooKeeper is always measured.
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    StartBenchmark benchmark =
        new StartBenchmark(
            Path.of(arguments[1]).toAbsolutePath(),
            Files.createDirectories(Path.of(arguments[2]).toAbsolutePath()),
            arguments[3],
            Integer.parseInt(arguments[0]));
    benchmark.prepare(Pattern.compile(arguments[4]).asPredicate());
    benchmark.stopReused();
    benchmark.measure();
    System.exit(benchmark.report());
  }

  private void prepare(Predicate<String> chosen) throws IOException, InterruptedException {
    Path cache = work.resolve("cache");
    run(java(slipway, "dev.slipway.embedded.PrepareArchive", cache.toString()));
    run(java(slipway, "dev.slipway.embedded.PrepareArchive", cache.toString(), "4.3.1"));
    String ours = compiled("slipway", slipway);
    variants.put("one JVM", fixture(ours, cache));
    variants.put("one JVM, without archive", fixture(ours, cache, "without-archive"));
    variants.put("process per node", fixture(ours, cache, "process-per-node"));
    variants.put(
        "process per node, without archive",
        fixture(ours, cache, "process-per-node", "without-archive"));
    variants.put(FIRST_EVER, fixture(ours, work.resolve("first-ever")));
    variants.put(REUSED, fixture(ours, cache, "reused"));
    variants.put(REUSED_AFTER_KILL, fixture(ours, cache, "reused"));
    variants.put(REUSED_KRAFT, fixture(ours, cache, "reused", "kraft"));
    variants.put(KRAFT, fixture(ours, cache, "kraft"));
    variants.put(SECURED, fixture(ours, cache, "kraft", "secured"));
    variants.put(PAGE, fixture(ours, cache, "kraft", "page"));
    variants.put(KAFKA_4, fixture(ours, cache, "kafka-4.3"));
    variants.put(KRAFT_BASELINE, java(otherTool("spring-kafka-test-4"), "bench.Fixture"));
    variants.put(BASELINE, java(otherTool("spring-kafka-test"), "bench.Fixture"));
    variants.put(
        "kroxylicious, 3 + 1 controller", java(otherTool("kroxylicious"), "bench.Fixture"));
    if (chosen.test("later clusters")) {
      later.add(BASELINE, Objects.requireNonNull(variants.get(BASELINE)));
      later.add("1 + 3", fixture(ours, cache, "one-server"));
      later.add("3 + 3", fixture(ours, cache));
      later.add("without ZooKeeper", fixture(ours, cache, "kraft"));
    }
    variants.keySet().removeIf(chosen.or(BASELINE::equals).negate());
    variants.keySet().forEach(name -> measured.put(name, new ArrayList<>()));
  }

  private static List<String> fixture(String classPath, Path cache, String... options) {
    List<String> arguments = new ArrayList<>(List.of(cache.toString()));
    arguments.addAll(List.of(options));
    return java(classPath, "bench.Fixture", arguments.toArray(String[]::new));
  }

  private String otherTool(String name) throws IOException, InterruptedException {
    Path resolved = work.resolve(name + ".classpath");
    String pom = sources.resolve(name).resolve("pom.xml").toString();
    run(
        List.of(
            "mvn",
            "-B",
            "-q",
            "-f",
            pom,
            "dependency:build-classpath",
            "-Dmdep.outputFile=" + resolved));
    return compiled(name, Files.readString(resolved).strip());
  }

  private String compiled(String name, String classPath) throws IOException, InterruptedException {
    Path classes = Files.createDirectories(work.resolve(name));
    Path own = sources.resolve(name);
    run(
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "javac").toString(),
            "-proc:none",
            "-cp",
            classPath,
            "-d",
            classes.toString(),
            sources.resolve("shared/bench/Start.java").toString(),
            own.resolve("bench/Fixture.java").toString()));
    return String.join(":", classes.toString(), own.toString(), classPath);
  }

  private static List<String> java(String classPath, String main, String... arguments) {
    return Stream.concat(
            Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                classPath,
                main),
            Stream.of(arguments))
        .toList();
  }

  /** Stops all reused clusters of this user, and waits for their end. */
  private void stopReused() throws IOException, InterruptedException {
    run(java(slipway, "dev.slipway.embedded.Reuse", "stop"));
  }

  private void measure() throws IOException, InterruptedException {
    Path errors = work.resolve("errors.log");
    // The first run fills the page cache, and its results are dropped.
    for (int run = 0; run <= runs; run++) {
      for (Map.Entry<String, List<String>> variant : variants.entrySet()) {
        delete(work.resolve("first-ever"));
        StartRun result =
            variant.getKey().startsWith(REUSED)
                ? onReusedCluster(variant.getKey(), variant.getValue(), errors)
                : withSecondAttempt(variant.getValue(), errors);
        System.out.printf("%d/%d %-36s %s%n", run, runs, variant.getKey(), result);
        if (run > 0) {
          results(variant.getKey()).add(result);
        }
      }
      if (run > 0) {
        later.measure(errors);
      }
    }
  }

  /**
   * Measures the third run on a new reused cluster, and stops the cluster. Even an idle one takes
   * processor time from the other variants.
   */
  private StartRun onReusedCluster(String variant, List<String> command, Path errors)
      throws IOException, InterruptedException {
    try {
      // A complete run ends all its processes, so a killed one starts the cluster.
      StartRun.runAndKill(command, errors);
      if (variant.equals(REUSED_AFTER_KILL)) {
        StartRun.runAndKill(command, errors);
      } else {
        withSecondAttempt(command, errors);
        Thread.sleep(BETWEEN_TEST_RUNS.toMillis());
      }
      return withSecondAttempt(command, errors);
    } finally {
      stopReused();
    }
  }

  /**
   * Repeats a failed run once, since the group of some fixtures now and then gets no coordinator.
   */
  private static StartRun withSecondAttempt(List<String> command, Path errors)
      throws IOException, InterruptedException {
    try {
      return StartRun.of(command, errors);
    } catch (IOException e) {
      System.out.println("repeated: " + e.getMessage());
      return StartRun.of(command, errors);
    }
  }

  private List<StartRun> results(String variant) {
    List<StartRun> results = measured.get(variant);
    if (results == null) {
      throw new IllegalArgumentException(variant + " (expected: one of " + measured.keySet() + ")");
    }
    return results;
  }

  private int report() throws IOException {
    StringBuilder table = new StringBuilder();
    table.append(
        "| | deploy s | ready s | first message s | least-most | CPU s | memory MiB | close s |");
    table.append(" first / Spring | CPU / Spring | memory / Spring |\n");
    table.append("|---|---|---|---|---|---|---|---|---|---|---|\n");
    for (Map.Entry<String, List<StartRun>> variant : measured.entrySet()) {
      List<StartRun> all = variant.getValue();
      table.append(
          "| %s | %.2f | %.2f | %.2f | %.2f-%.2f | %.1f | %.0f | %.2f | %.2f | %.2f | %.2f |%n"
              .formatted(
                  variant.getKey(),
                  median(all, StartRun::deploy),
                  median(all, StartRun::ready),
                  median(all, StartRun::first),
                  all.stream().mapToDouble(StartRun::first).min().orElseThrow(),
                  all.stream().mapToDouble(StartRun::first).max().orElseThrow(),
                  median(all, StartRun::cpu),
                  median(all, StartRun::mebibytes),
                  median(all, StartRun::close),
                  ratio(variant.getKey(), StartRun::first),
                  ratio(variant.getKey(), StartRun::cpu),
                  ratio(variant.getKey(), StartRun::mebibytes)));
    }
    // The JVM of a reused cluster isn't a child of the run, so it counts as another process.
    List<StartRun> every =
        measured.entrySet().stream()
            .filter(variant -> !variant.getKey().startsWith(REUSED))
            .flatMap(variant -> variant.getValue().stream())
            .toList();
    long disturbed = every.stream().filter(run -> run.foreign() > DISTURBED).count();
    table.append(
        "%nMedians of %d runs each; %d processors, JDK %s. Others kept %.2f processors busy (median); %d of %d runs were disturbed by more than %.1f.%n"
            .formatted(
                runs,
                Runtime.getRuntime().availableProcessors(),
                Runtime.version(),
                median(every, StartRun::foreign),
                disturbed,
                every.size(),
                DISTURBED));
    int code = verdict(table, disturbed * 5 > every.size());
    System.out.println("\n" + table);
    Files.writeString(work.resolve("table.md"), table, StandardCharsets.UTF_8);
    return code;
  }

  private int verdict(StringBuilder table, boolean busy) {
    if (busy) {
      table.append(
          "\nNo verdict: the machine was busy (expected: at most a fifth of the runs disturbed).\n");
      return 2;
    }
    boolean met =
        Stream.of(
                goal(table, "one JVM", "first message", StartRun::first, 1.0),
                goal(table, "process per node", "first message", StartRun::first, 1.5),
                goal(table, "one JVM, without archive", "first message", StartRun::first, 1.8),
                goal(table, FIRST_EVER, "first message", StartRun::first, 1.05),
                goal(table, "one JVM", "memory", StartRun::mebibytes, 2.0),
                goal(table, KRAFT, "first message", StartRun::first, 0.8),
                goal(table, KRAFT, "memory", StartRun::mebibytes, 1.5),
                optionGoal(table, SECURED, 1.7),
                optionGoal(table, PAGE, 1.15),
                goal(table, REUSED, "first message", StartRun::first, 0.45),
                goal(table, REUSED_AFTER_KILL, "first message", StartRun::first, 0.45),
                goal(table, REUSED_KRAFT, "first message", StartRun::first, 0.45))
            .reduce(true, Boolean::logicalAnd);
    return later.report(table) && met ? 0 : 1;
  }

  private boolean optionGoal(StringBuilder table, String variant, double limit) {
    if (!measured.containsKey(variant) || !measured.containsKey(KRAFT)) {
      return true;
    }
    double ratio =
        median(results(variant), StartRun::first) / median(results(KRAFT), StartRun::first);
    boolean met = ratio <= limit;
    table.append(
        "%n%s: first message of %s %.2f times that without the option (goal: %.2f)"
            .formatted(met ? "met" : "MISSED", variant, ratio, limit));
    return met;
  }

  private boolean goal(
      StringBuilder table,
      String variant,
      String what,
      ToDoubleFunction<StartRun> value,
      double limit) {
    if (!measured.containsKey(variant) || Double.isNaN(ratio(variant, value))) {
      return true;
    }
    boolean met = ratio(variant, value) <= limit;
    table.append(
        "%n%s: %s of %s %.2f times Spring's (goal: %.2f)"
            .formatted(met ? "met" : "MISSED", what, variant, ratio(variant, value), limit));
    return met;
  }

  /** Returns the ratio to the baseline fixture of the same metadata mode. */
  private double ratio(String variant, ToDoubleFunction<StartRun> value) {
    boolean kraft =
        List.of(KRAFT, SECURED, PAGE, KAFKA_4, REUSED_KRAFT, KRAFT_BASELINE).contains(variant);
    String baseline = kraft ? KRAFT_BASELINE : BASELINE;
    return measured.containsKey(baseline)
        ? median(results(variant), value) / median(results(baseline), value)
        : Double.NaN;
  }

  private static double median(List<StartRun> runs, ToDoubleFunction<StartRun> value) {
    double[] sorted = runs.stream().mapToDouble(value).sorted().toArray();
    return sorted[sorted.length / 2];
  }

  private static void run(List<String> command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).inheritIO().start();
    if (process.waitFor() != 0) {
      throw new IOException(command + " ended with " + process.exitValue());
    }
  }

  private static void delete(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted((a, b) -> b.compareTo(a)).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }
}
