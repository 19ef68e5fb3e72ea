package dev.slipway.cli;

import dev.slipway.kubernetes.KubernetesDeployment;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;

/** Copies a cluster into a folder. */
final class BackupCommand implements Subcommand {

  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Copy topics, records, offsets, ACLs and quotas into a folder.",
        "slipway backup orders backups/orders-monday");
    Connection.addFlagsForName(command);
    command.addPositional(Flags.folder("A new folder, or that of an interrupted backup."));
  }

  @Override
  public ExitCode run(Invocation call) {
    try (Connection connection = Connection.openForName(call);
        KubernetesDeployment cluster = connection.attach()) {
      connection.announce();
      Results.print(
          call,
          cluster.backup().progress(Results.progress(call)).to(Path.of(call.arguments(1).get(0))));
      return ExitCode.SUCCESS;
    }
  }
}
