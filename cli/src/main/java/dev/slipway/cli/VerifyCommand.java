package dev.slipway.cli;

import dev.slipway.core.probe.VerificationReport;
import dev.slipway.kubernetes.KubernetesDeployment;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;

/** Verifies a cluster, and prints the report. */
final class VerifyCommand implements Subcommand {
  static final String WITHIN = "--within";

  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Write and read through every listener, and check every node.",
        "slipway verify orders",
        "slipway verify orders --within 2m -o json");
    command.addOption(Flags.output(Results.TEXT, Results.JSON));
    Connection.addFlagsForName(command);
    command.addOption(Flags.duration(WITHIN, "The time for all probes; by default 30s."));
  }

  @Override
  public ExitCode run(Invocation call) {
    try (Connection connection = Connection.openForName(call);
        KubernetesDeployment cluster = connection.attach()) {
      VerificationReport report =
          call.value(WITHIN, Duration.class).map(cluster::verify).orElseGet(cluster::verify);
      call.streams()
          .out()
          .println(call.format().equals(Results.JSON) ? report.toJson() : report.toString());
      return report.passed() ? ExitCode.SUCCESS : ExitCode.RETRYABLE;
    }
  }
}
