package dev.slipway.cli;

import dev.slipway.core.backup.Restore;
import dev.slipway.kubernetes.KubernetesDeployment;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;

/** Copies a backup into a cluster. */
final class RestoreCommand implements Subcommand {
  static final String RETENTION = "--accept-retention-loss";

  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Copy a backup into a cluster without records.",
        "slipway restore orders backups/orders-monday");
    Connection.addFlagsForName(command);
    command.addPositional(Flags.folder("The folder of a backup."));
    command.addOption(
        Flags.flag(RETENTION, "Restore although the retention of topics deletes records."));
  }

  @Override
  public ExitCode run(Invocation call) {
    try (Connection connection = Connection.openForName(call);
        KubernetesDeployment cluster = connection.attach()) {
      connection.announce();
      Restore restore = cluster.restore().progress(Results.progress(call));
      Results.print(
          call,
          (call.has(RETENTION) ? restore.acceptRetentionLoss() : restore)
              .from(Path.of(call.arguments(1).get(0))));
      return ExitCode.SUCCESS;
    }
  }
}
