package dev.slipway.kubernetes.internal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts the agent in a JVM of its own, for a broker without any other node. */
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AgentStartTest {
  private static final String STARTED = "Kafka starts";

  @TempDir Path folder;

  /** The stand-in for Kafka's main class. */
  static final class Broker {
    private Broker() {}

    public static void main(String[] arguments) {
      System.setProperty("sun.java.command", "kafka.Kafka broker-1.properties");
      CatchUpAgent.premain("marker");
      System.out.println(STARTED);
      Runtime.getRuntime().halt(0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "log, a new volume",
    "recovery-point-offset-checkpoint .kafka_cleanshutdown slipway-outdated, an outdated volume"
  })
  void holdsBackBrokerAndKeepsItsFilesUntilMarkerIsDeleted(String names, String volume)
      throws Exception {
    Path logs = Files.createDirectory(folder.resolve("logs"));
    List<Path> files = Stream.of(names.split(" ", -1)).map(logs::resolve).toList();
    for (Path file : files) {
      Files.createFile(file);
    }
    Process broker = start("broker-0\nbroker-1\n");
    try (BufferedReader log = broker.inputReader()) {
      assertThat(List.of(next(log), next(log)))
          .allMatch(line -> line.contains(volume + ", and waits"));
      assertThat(files).allMatch(Files::exists);

      Files.delete(folder.resolve("marker"));

      assertThat(log.lines())
          .anyMatch(line -> line.endsWith("its wait was ended"))
          .contains(STARTED);
      assertThat(logs.resolve("slipway-outdated")).doesNotExist();
    } finally {
      broker.destroyForcibly().waitFor();
    }
  }

  @Test
  void startsNewBrokerAtOnce() throws Exception {
    Process broker = start("broker-0\n");
    try (BufferedReader log = broker.inputReader()) {
      assertThat(next(log)).isEqualTo(STARTED);
    } finally {
      broker.destroyForcibly().waitFor();
    }
  }

  private static String next(BufferedReader log) {
    return log.lines()
        .filter(line -> line.contains("This broker") || line.equals(STARTED))
        .findFirst()
        .orElseThrow();
  }

  private Process start(String brokersWithData) throws IOException {
    Files.writeString(folder.resolve("brokers-with-data"), brokersWithData);
    for (int id : List.of(0, 1)) {
      Files.writeString(
          folder.resolve("broker-" + id + ".properties"),
          """
          node.id=%d
          process.roles=broker
          log.dirs=logs
          inter.broker.listener.name=INTERNAL
          listeners=INTERNAL://:9092
          """
              .formatted(id));
    }
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Broker.class.getName())
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .start();
  }
}
