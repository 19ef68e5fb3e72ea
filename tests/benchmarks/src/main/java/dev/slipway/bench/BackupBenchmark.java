package dev.slipway.bench;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures a backup of 1 GiB in 1,000 partitions, and for comparison a plain consumer that reads
 * the same records and stores nothing. Both run alternately on the embedded target. With a small
 * heap it shows that the backup needs no more memory.
 */
public final class BackupBenchmark {
  private static final String TOPIC = "records";
  private static final int PARTITIONS = 1_000;
  private static final int SIZE = 10 << 10;
  private static final Records RECORDS = new Records(TOPIC, PARTITIONS, SIZE, (1 << 30) / SIZE);

  private BackupBenchmark() {}

  /** Runs the benchmark. The argument is the number of runs, 5 by default. */
  public static void main(String[] arguments) throws IOException {
    int runs = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 5;
    Path folders = Files.createTempDirectory("bench-backup");
    try (EmbeddedDeployment kafka =
        EmbeddedTarget.create()
            .deploy(
                cluster("bench")
                    .kraft()
                    .kafka(k -> k.brokers(1).topic(TOPIC, topic -> topic.partitions(PARTITIONS)))
                    .build())) {
      RECORDS.write(kafka.clientSettings());
      // Fetches as much at a time as a backup. Kafka's default of 50 MiB exhausts a small heap.
      Map<String, Object> consumer = new HashMap<>(kafka.clientSettings());
      consumer.put("fetch.max.bytes", 8 << 20);
      Medians seconds = new Medians();
      for (int run = 0; run < runs; run++) {
        long begin = System.nanoTime();
        Path folder = folders.resolve("run-" + run);
        kafka.backup().to(folder);
        seconds.add("backup", begin);
        delete(folder);
        begin = System.nanoTime();
        RECORDS.read(consumer);
        seconds.add("plain consumer", begin);
      }
      seconds.print();
    }
    delete(folders);
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
