package dev.slipway.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Measures a test suite with an annotation of Slipway and with Spring's, each in a new JVM, in
 * turn. By default each class has three tests, and three of four classes have an application
 * context. Needs Linux and Maven.
 */
public final class SuiteBenchmark {
  private static final String SPRING = "org.springframework.kafka.test.context.EmbeddedKafka";
  private static final String MOVED = "dev.slipway.spring.EmbeddedKafka";
  private static final String SHARED = "dev.slipway.spring.SlipwayKafka";
  private static final String DIRTIES = "@org.springframework.test.annotation.DirtiesContext";

  /**
   * A suite. With a shared cluster, each class has its own topics, which isolate it.
   *
   * @param dirties the annotation that dirties contexts; empty for none
   * @param tests the base class with the tests of each class; empty for the usual mix
   * @param suites the number of JVMs that run the suite at the same time
   */
  private record Row(
      String name, String annotation, int classes, String dirties, String tests, int suites) {}

  private static final List<Row> ROWS =
      List.of(
          new Row("EmbeddedKafka, 20, each dirtied", MOVED, 20, DIRTIES, "", 1),
          new Row("EmbeddedKafka, 20, each dirtied, two suites at once", MOVED, 20, DIRTIES, "", 2),
          new Row(
              "EmbeddedKafka, 5 with 10 tests each, dirtied after each test",
              MOVED,
              5,
              DIRTIES
                  + "(classMode = "
                  + DIRTIES.substring(1)
                  + ".ClassMode.AFTER_EACH_TEST_METHOD)",
              "TenTests",
              1),
          new Row("SlipwayKafka, 20, dirtied", SHARED, 20, DIRTIES, "", 1),
          new Row("SlipwayKafka, 100, dirtied", SHARED, 100, DIRTIES, "", 1),
          new Row("SlipwayKafka, 20, cached", SHARED, 20, "", "", 1));
  private static final long SAMPLE_MILLIS = 250;

  private final Path sources;
  private final Path work;

  private SuiteBenchmark(Path sources, Path work) {
    this.sources = sources;
    this.work = work;
  }

  /**
   * The time from the launch of JVMs to the end of the last one, with the processor time and the
   * peak of the resident memory of all their processes.
   */
  private record Run(double seconds, double processorSeconds, double mebibytes) {}

  /** Runs the benchmark, with the arguments of {@link StartBenchmark}. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    SuiteBenchmark benchmark =
        new SuiteBenchmark(
            Path.of(arguments[1]).resolveSibling("suite"),
            Files.createDirectories(Path.of(arguments[2]).resolveSibling("suite")));
    String spring = benchmark.resolveSpring();

    benchmark.run(List.of(jdk("java"), "-cp", arguments[3], "dev.slipway.embedded.PrepareArchive"));
    System.out.println(
        "| classes | Spring s | Slipway s | ratio | Spring CPU s | Slipway CPU s | ratio | Spring MiB | Slipway MiB | ratio |\n"
            + "|---".repeat(10)
            + "|");
    for (Row row : ROWS) {
      if (Pattern.compile(arguments[4]).matcher(row.name()).find()) {
        benchmark.compare(
            row,
            benchmark.compile(SPRING, spring, row),
            benchmark.compile(row.annotation(), spring + ":" + arguments[3], row),
            Integer.parseInt(arguments[0]));
      }
    }
  }

  private String resolveSpring() throws IOException, InterruptedException {
    Path file = work.resolve("classpath").toAbsolutePath();
    run(
        List.of(
            "mvn",
            "-B",
            "-q",
            "-f",
            sources.resolve("pom.xml").toString(),
            "org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath",
            "-Dmdep.outputFile=" + file));
    return Files.readString(file).strip();
  }

  /** Writes and compiles the test classes, and returns the command that runs them. */
  private List<String> compile(String annotation, String classPath, Row row)
      throws IOException, InterruptedException {
    Path folder = Files.createDirectories(work.resolve(annotation));
    List<String> command =
        new ArrayList<>(List.of(jdk("java"), "-cp", folder + ":" + classPath, "Suite"));
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < row.classes(); i++) {
      text.append(
          "%s @%s(partitions = 2, topics = {\"orders-%d\", \"returns\"}) class Test%d extends %s {}%n"
              .formatted(
                  row.dirties(),
                  annotation,
                  row.annotation().equals(SHARED) ? i : 0,
                  i,
                  !row.tests().isEmpty()
                      ? row.tests()
                      : i % 4 == 3 ? "WithoutContext" : "WithContext"));
      command.add("Test" + i);
    }
    run(
        List.of(
            jdk("javac"),
            "-J-XX:TieredStopAtLevel=1",
            "-proc:none",
            "-cp",
            classPath,
            "-sourcepath",
            sources.toString(),
            "-d",
            folder.toString(),
            sources.resolve("Suite.java").toString(),
            Files.writeString(folder.resolve("Tests.java"), text).toString()));
    return command;
  }

  private void compare(Row row, List<String> spring, List<String> slipway, int runs)
      throws IOException, InterruptedException {
    List<Run> ofSpring = new ArrayList<>();
    List<Run> ofSlipway = new ArrayList<>();
    for (int i = 0; i < runs; i++) {
      ofSpring.add(run(spring, row.suites()));
      ofSlipway.add(run(slipway, row.suites()));
    }
    System.out.println(
        "| "
            + row.name()
            + cells(ofSpring, ofSlipway, Run::seconds)
            + cells(ofSpring, ofSlipway, Run::processorSeconds)
            + cells(ofSpring, ofSlipway, Run::mebibytes)
            + " |");
  }

  private static String cells(List<Run> spring, List<Run> slipway, Function<Run, Double> value) {
    double baseline = Medians.median(spring.stream().map(value).toList());
    double own = Medians.median(slipway.stream().map(value).toList());
    DoubleSummaryStatistics ratios =
        IntStream.range(0, spring.size())
            .mapToDouble(i -> value.apply(slipway.get(i)) / value.apply(spring.get(i)))
            .summaryStatistics();
    return " | %.0f | %.0f | %.2f (%.2f-%.2f)"
        .formatted(baseline, own, own / baseline, ratios.getMin(), ratios.getMax());
  }

  private void run(List<String> command) throws IOException, InterruptedException {
    run(command, 1);
  }

  private Run run(List<String> command, int copies) throws IOException, InterruptedException {
    long begin = System.nanoTime();
    Map<Process, Path> logs = new HashMap<>();
    for (int i = 0; i < copies; i++) {
      Path log = work.resolve("last-" + i + ".log");
      logs.put(
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start(),
          log);
    }
    long peak = 0;
    // The time of a process can only be read while it runs, so its last sample counts.
    Map<Long, Duration> used = new HashMap<>();
    for (Process awaited : logs.keySet()) {
      while (!awaited.waitFor(SAMPLE_MILLIS, TimeUnit.MILLISECONDS)) {
        List<ProcessHandle> all = ProcessHandle.current().descendants().toList();
        all.forEach(
            one -> one.info().totalCpuDuration().ifPresent(time -> used.put(one.pid(), time)));
        peak = Math.max(peak, all.stream().mapToLong(SuiteBenchmark::residentKibibytes).sum());
      }
      if (awaited.exitValue() != 0) {
        logs.keySet().forEach(Process::destroy);
        throw new IOException(command.get(0) + " has failed; see " + logs.get(awaited));
      }
    }
    return new Run(
        (System.nanoTime() - begin) / 1e9,
        used.values().stream().mapToLong(Duration::toMillis).sum() / 1e3,
        peak / 1024.0);
  }

  private static long residentKibibytes(ProcessHandle process) {
    try {
      return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
          .filter(line -> line.startsWith("VmRSS:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
          .sum();
    } catch (IOException ended) {
      return 0;
    }
  }

  private static String jdk(String program) {
    return Path.of(System.getProperty("java.home"), "bin", program).toString();
  }
}
