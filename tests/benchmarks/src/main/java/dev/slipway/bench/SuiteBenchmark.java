package dev.slipway.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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
   */
  private record Row(String name, String annotation, int classes, String dirties, String tests) {}

  private static final List<Row> ROWS =
      List.of(
          new Row("EmbeddedKafka, 20, each dirtied", MOVED, 20, DIRTIES, ""),
          new Row(
              "EmbeddedKafka, 5 with 10 tests each, dirtied after each test",
              MOVED,
              5,
              DIRTIES
                  + "(classMode = "
                  + DIRTIES.substring(1)
                  + ".ClassMode.AFTER_EACH_TEST_METHOD)",
              "TenTests"),
          new Row("SlipwayKafka, 20, dirtied", SHARED, 20, DIRTIES, ""),
          new Row("SlipwayKafka, 100, dirtied", SHARED, 100, DIRTIES, ""),
          new Row("SlipwayKafka, 20, cached", SHARED, 20, "", ""));
  private static final long SAMPLE_MILLIS = 250;

  private final Path sources;
  private final Path work;

  private SuiteBenchmark(Path sources, Path work) {
    this.sources = sources;
    this.work = work;
  }

  /**
   * The time of a JVM from its launch to its end, and the peak of the resident memory of all its
   * processes.
   */
  private record Run(double seconds, double mebibytes) {}

  /** Runs the benchmark, with the arguments of {@link StartBenchmark}. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    SuiteBenchmark benchmark =
        new SuiteBenchmark(
            Path.of(arguments[1]).resolveSibling("suite"),
            Files.createDirectories(Path.of(arguments[2]).resolveSibling("suite")));
    String spring = benchmark.resolveSpring();

    benchmark.run(List.of(jdk("java"), "-cp", arguments[3], "dev.slipway.embedded.PrepareArchive"));
    System.out.println(
        "| classes | Spring s | Slipway s | ratio | Spring MiB | Slipway MiB | ratio |\n|---|---|---|---|---|---|---|");
    for (Row row : ROWS) {
      if (Pattern.compile(arguments[4]).matcher(row.name()).find()) {
        benchmark.compare(
            row.name(),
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

  private void compare(String row, List<String> spring, List<String> slipway, int runs)
      throws IOException, InterruptedException {
    List<Run> ofSpring = new ArrayList<>();
    List<Run> ofSlipway = new ArrayList<>();
    for (int i = 0; i < runs; i++) {
      ofSpring.add(run(spring));
      ofSlipway.add(run(slipway));
    }
    System.out.println(
        "| "
            + row
            + cells(ofSpring, ofSlipway, Run::seconds)
            + cells(ofSpring, ofSlipway, Run::mebibytes)
            + " |");
  }

  private static String cells(List<Run> spring, List<Run> slipway, Function<Run, Double> value) {
    double baseline = Medians.median(spring.stream().map(value).toList());
    double own = Medians.median(slipway.stream().map(value).toList());
    return " | %.0f | %.0f | %.2f".formatted(baseline, own, own / baseline);
  }

  private Run run(List<String> command) throws IOException, InterruptedException {
    Path log = work.resolve("last.log");
    long begin = System.nanoTime();
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    long peak = 0;
    while (!process.waitFor(SAMPLE_MILLIS, TimeUnit.MILLISECONDS)) {
      peak =
          Math.max(
              peak,
              Stream.concat(Stream.of(process.toHandle()), process.descendants())
                  .mapToLong(SuiteBenchmark::residentKibibytes)
                  .sum());
    }
    if (process.exitValue() != 0) {
      throw new IOException(command.get(0) + " has failed; see " + log);
    }
    return new Run((System.nanoTime() - begin) / 1e9, peak / 1024.0);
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
