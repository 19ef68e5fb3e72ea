package dev.slipway.it.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.Soak;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that take too long for every build: {@code -Dgroups=thorough,soak}, with {@code
 * "-Dsoak.seeds=10"} for fewer runs. The results are written as tables to {@code target/soak}.
 */
@Soak
@Tag("thorough")
class SoakTest {
  private static final Path TABLES = Path.of("target", "soak");
  private static final int CLUSTERS = 20;
  private static final int STARTS = 200;
  private static final int BATCH = 5;
  private static final int SIZES = 6;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("soak.seeds", 50));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void losesNoAcknowledgedRecord(long seed) throws Exception {
    new Chaos(seed % 2 == 0 ? MetadataMode.ZOOKEEPER : MetadataMode.CONTROLLERS, seed)
        .run(outcome -> {
          write("chaos.md", outcome.toString());
          assertThat(outcome.lost()).as(outcome.toString()).isZero();
        });
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void keepsTopicsOfEveryClusterSizeAvailable(long seed, @TempDir Path folder) throws Exception {
    new BrokerCounts(
            folder, seed % 2 == 0 ? MetadataMode.ZOOKEEPER : MetadataMode.CONTROLLERS, seed)
        .run(BrokerCounts.sizes(SIZES, seed));
  }

  @Test
  void runsManyClustersAtOnce() throws Exception {
    long begin = System.nanoTime();

    assertThat(ConcurrentClusters.run(CLUSTERS)).isEqualTo(2 * CLUSTERS);

    write("starts.md", "| " + CLUSTERS + " at once | " + secondsSince(begin) + " s |");
  }

  @Test
  void startsManyClusters() throws Exception {
    long begin = System.nanoTime();
    for (int started = 0; started < STARTS; started += BATCH) {
      assertThat(ConcurrentClusters.run(BATCH)).isEqualTo(2 * BATCH);
    }
    write(
        "starts.md",
        "| " + STARTS + " in batches of " + BATCH + " | " + secondsSince(begin) + " s |");
  }

  private static long secondsSince(long begin) {
    return (System.nanoTime() - begin) / 1_000_000_000;
  }

  private static void write(String table, String line) {
    try {
      Files.createDirectories(TABLES);
      Files.write(
          TABLES.resolve(table),
          List.of(line),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
