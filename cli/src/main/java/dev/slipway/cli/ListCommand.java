package dev.slipway.cli;

import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.ManagedCluster;
import dev.slipway.kubernetes.ManagedClusterStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Model.CommandSpec;

/** Prints a line for each cluster. */
final class ListCommand implements Subcommand {
  private static final int MAX_THREADS = 8;
  private static final List<String> HEADINGS =
      List.of("NAMESPACE", "NAME", "PHASE", "VERSION", "ADDRESS");

  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Print the clusters with their phase, version and address.",
        "slipway list",
        "slipway list -n shop -o json");
    command.addOption(Flags.output(Results.TEXT, Results.JSON));
    Connection.addFlags(command, "The namespace of the brokers. By default, all namespaces.");
  }

  @Override
  public ExitCode run(Invocation call) {
    ExecutorService threads = Executors.newFixedThreadPool(MAX_THREADS);
    try (Connection connection = Connection.open(call)) {
      KubernetesTarget target = connection.target();
      List<ManagedCluster> clusters =
          call.text(Connection.NAMESPACE).map(target::clusters).orElseGet(target::clusters);
      List<Future<ManagedClusterStatus>> requests =
          clusters.stream()
              .map(cluster ->
                  threads.submit(() -> target.status(cluster.name(), cluster.namespace())))
              .toList();
      List<ManagedClusterStatus> statuses = new ArrayList<>();
      List<List<String>> rows = new ArrayList<>(List.of(HEADINGS));
      ExitCode code = ExitCode.SUCCESS;
      for (int i = 0; i < clusters.size(); i++) {
        ManagedCluster cluster = clusters.get(i);
        try {
          ManagedClusterStatus status = requests.get(i).get();
          statuses.add(status);
          rows.add(
              row(
                  cluster,
                  status.phase().name(),
                  status.addresses().values().stream().findFirst()));
        } catch (ExecutionException e) {
          // One unreadable cluster doesn't hide the others.
          code =
              Collections.max(
                  List.of(
                      code,
                      Failures.print(Objects.requireNonNull(e.getCause()), call.streams().err())));
          rows.add(row(cluster, "UNKNOWN", Optional.empty()));
        }
      }
      call.streams()
          .out()
          .println(call.format().equals(Results.JSON) ? Results.json(statuses) : table(rows));
      return code;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      call.streams()
          .err()
          .println(
              call.cancellation().isTimedOut()
                  ? "error: The time of --timeout has passed before all clusters were read."
                  : "error: The command was interrupted before all clusters were read.");
      return ExitCode.RETRYABLE;
    } finally {
      threads.shutdownNow();
    }
  }

  private static List<String> row(ManagedCluster cluster, String phase, Optional<String> address) {
    return List.of(
        cluster.namespace(),
        cluster.name(),
        phase,
        cluster.kafkaVersion().orElse("-"),
        address.orElse("-"));
  }

  private static String table(List<List<String>> rows) {
    String format =
        IntStream.range(0, HEADINGS.size() - 1)
            .mapToObj(column ->
                "%-"
                    + (rows.stream().mapToInt(row -> row.get(column).length()).max().orElseThrow()
                        + 2)
                    + "s")
            .collect(Collectors.joining("", "", "%s"));
    return rows.stream()
        .map(row -> format.formatted(row.toArray()))
        .collect(Collectors.joining("\n"));
  }
}
