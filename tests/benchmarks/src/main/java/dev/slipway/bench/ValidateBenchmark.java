package dev.slipway.bench;

import dev.slipway.core.json.SpecJson;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares {@code slipway validate} with a JVM that only reads the same file. Both JVMs have the
 * executable jar and the options of the script {@code slipway}.
 */
public final class ValidateBenchmark {
  private ValidateBenchmark() {}

  /** The program that only reads a file. */
  static final class Reader {
    private Reader() {}

    public static void main(String[] arguments) {
      System.out.println(SpecJson.create().read(Path.of(arguments[0])).name());
    }
  }

  /** Runs the benchmark. The first argument is the number of runs. */
  public static void main(String[] arguments) throws Exception {
    Path classes =
        Path.of(
            ValidateBenchmark.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path root = classes.resolve("../../../..").normalize();
    String jar = root.resolve("cli/target/slipway.jar").toString();
    String example =
        Files.readString(root.resolve("docs/production.md")).split("```(yaml)?\n", -1)[1];
    Path file = Files.createTempFile("validate", ".yaml");
    try {
      for (int topics : List.of(1, 2_000)) {
        String further =
            IntStream.range(1, topics)
                .mapToObj(number -> "      - {name: topic-" + number + ", partitions: 6}\n")
                .collect(Collectors.joining());
        Files.writeString(file, example.replace("    topics:\n", "    topics:\n" + further));
        List<Double> reading = new ArrayList<>();
        List<Double> validating = new ArrayList<>();
        for (int run = 0; run < Integer.parseInt(arguments[0]); run++) {
          reading.add(
              seconds(
                  "-cp",
                  jar + File.pathSeparator + classes,
                  Reader.class.getName(),
                  file.toString()));
          validating.add(seconds("-jar", jar, "validate", file.toString()));
        }
        double read = Medians.median(reading);
        double validated = Medians.median(validating);
        System.out.printf(
            "%d topics: %.2f and %.2f s, ratio %.2f (goal: 1.5)%n",
            topics, read, validated, validated / read);
      }
    } finally {
      Files.delete(file);
    }
  }

  private static double seconds(String... arguments) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC"));
    command.addAll(List.of(arguments));
    long start = System.nanoTime();
    Process process =
        new ProcessBuilder(command)
            .inheritIO()
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    if (process.waitFor() != 0) {
      throw new IllegalStateException(
          command + " has failed.\n  fix: build the command first, with -pl cli,tests/benchmarks");
    }
    return (System.nanoTime() - start) / 1e9;
  }
}
