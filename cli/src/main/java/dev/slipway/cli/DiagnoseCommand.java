package dev.slipway.cli;

import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.advice.Diagnosis;
import picocli.CommandLine.Model.CommandSpec;

/** Prints why nodes are not ready, and which data is lost. */
final class DiagnoseCommand implements Subcommand {
  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Print why nodes aren't ready, and which data is lost.",
        "slipway diagnose orders");
    command.addOption(Flags.output(Results.TEXT, Results.JSON));
    Connection.addFlagsForName(command);
  }

  @Override
  public ExitCode run(Invocation call) {
    try (Connection connection = Connection.openForName(call);
        KubernetesDeployment cluster = connection.attach()) {
      Diagnosis diagnosis = cluster.diagnose();
      Results.print(call, diagnosis);
      return diagnosis.isHealthy()
          ? ExitCode.SUCCESS
          : ExitCode.ofFailure(diagnosis.losses().isEmpty());
    }
  }
}
