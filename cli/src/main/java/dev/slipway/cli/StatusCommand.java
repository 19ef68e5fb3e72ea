package dev.slipway.cli;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.ManagedClusterStatus;
import dev.slipway.kubernetes.change.Summary;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Prints the status of a cluster. */
final class StatusCommand implements Subcommand {
  private static final Duration COMPARISON = Duration.ofSeconds(15);

  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Print the phase, version and addresses of a cluster, and what is unfinished.",
        "slipway status orders",
        "slipway status orders -n shop -o json");
    command.addOption(Flags.output(Results.TEXT, Results.JSON));
    Connection.addFlagsForName(command);
  }

  @Override
  public ExitCode run(Invocation call) {
    try (Connection connection = Connection.openForName(call)) {
      ManagedClusterStatus status =
          connection.target().status(connection.name(), connection.namespace());
      Results.print(call, status);
      if (status.phase() == ManagedClusterStatus.Phase.READY
          && !call.format().equals(Results.JSON)) {
        keptChanges(connection).forEach(line -> call.streams().out().println("  " + line));
      }
      return switch (status.phase()) {
        case READY -> ExitCode.SUCCESS;
        case IN_PROGRESS, DEGRADED -> ExitCode.RETRYABLE;
        case FAILED ->
            ExitCode.ofFailure(
                status.lastFailure().map(ManagedClusterStatus.Failure::retryable).orElse(true));
      };
    }
  }

  /** Returns the changes by hand that stay. Only Kafka knows them, so they need a comparison. */
  private static List<String> keptChanges(Connection connection) {
    KubernetesTarget target = connection.target().progress(event -> {}).withTimeout(COMPARISON);
    try {
      Summary diff = target.diff(target.spec(connection.name(), connection.namespace())).summary();
      return Stream.concat(
              diff.kept().stream()
                  .map(
                      value -> "kept: the manual change of " + value.object() + " " + value.path()),
              diff.notCompared().stream().map(part -> "not compared: " + part))
          .toList();
    } catch (ProvisioningException e) {
      return List.of(
          "not compared: manual changes (" + e.code() + "); " + Operation.DIFF + " shows why");
    }
  }
}
