package dev.slipway.embedded;

import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.embedded.internal.process.WarmServerClient;
import dev.slipway.embedded.internal.warm.WarmServerFiles;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/**
 * A program that lists or stops this user's warm servers and {@linkplain EmbeddedTarget#reused()
 * reused} clusters: {@code java -cp <test class path> dev.slipway.embedded.Reuse list}.
 */
public final class Reuse {
  private static final int FIELDS_OF_A_LINE = 4;
  private static final long MEBIBYTE = 1 << 20;

  private Reuse() {}

  /**
   * Prints a line for each server and each reused cluster.
   *
   * @param args {@code list} prints its name, its age, the number of its users, the server's memory
   *     and the folder of its logs; {@code stop} prints the same and stops all servers with their
   *     clusters, also those in use
   * @throws IllegalArgumentException if it is neither
   */
  public static void main(String[] args) {
    List<String> arguments = List.of(args);
    if (!arguments.equals(List.of("list")) && !arguments.equals(List.of("stop"))) {
      throw new IllegalArgumentException(
          "arguments of Reuse: '" + String.join(" ", arguments) + "' (expected: list or stop)");
    }
    for (WarmServerFiles files : WarmServerFiles.all()) {
      WarmServerClient.connect(files.socket(), "warm server")
          .ifPresent(server -> {
            try (server) {
              boolean responds = print(server);
              if (arguments.contains("stop") && responds) {
                server.endServer();
              } else if (arguments.contains("stop")) {
                files.kill();
              }
            }
          });
    }
  }

  /** Prints the lines of a server. Returns false if it does not respond. */
  private static boolean print(WarmServerClient server) {
    List<String> report;
    try {
      report = server.report();
    } catch (NotReadyException e) {
      System.out.println("A warm server does not respond. " + e.getMessage());
      return false;
    }
    for (int i = 2; i < report.size(); i += FIELDS_OF_A_LINE) {
      System.out.printf(
          Locale.ROOT,
          "%s: process %s, running for %s, used by %s, %d MiB, logs in %s%n",
          report.get(i),
          report.get(0),
          Quantities.duration(
              Duration.between(Instant.parse(report.get(i + 1)), Instant.now())
                  .truncatedTo(ChronoUnit.SECONDS)),
          Quantities.count(Long.parseLong(report.get(i + 2)), "run"),
          Long.parseLong(report.get(1)) / MEBIBYTE,
          report.get(i + 3));
    }
    return true;
  }
}
