package dev.slipway.cli;

import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.change.Changes;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/** Maintains a cluster, and prints the changes. */
final class MaintainCommand implements Subcommand {
  static final String RENEW = "--renew-certificates";

  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Renew certificates that are due, and update keys and racks.",
        "slipway maintain orders -n shop");
    command.addOption(Flags.output(Results.TEXT, Results.JSON));
    Connection.addFlagsForName(command);
    command
        .addOption(Flags.flag(RENEW, "Renew the certificates now, even if they are not due."))
        .addOption(Flags.detailedExitCode());
    TargetFlags.addLimit(command);
  }

  @Override
  public ExitCode run(Invocation call) {
    try (Connection connection = Connection.openForName(call)) {
      connection.announce();
      if (call.has(RENEW)) {
        try (KubernetesDeployment cluster = connection.attach()) {
          call.streams()
              .err()
              .println(
                  "Renewed the certificates of these listeners: "
                      + String.join(", ", cluster.renewCertificates().keySet())
                      + ".");
        }
      }
      Changes changes = connection.target().maintain(connection.name(), connection.namespace());
      if (!call.has(RENEW)
          || ExitCode.of(changes) != ExitCode.SUCCESS
          || !changes.warnings().isEmpty()
          || call.format().equals(Results.JSON)) {
        Results.print(call, changes);
      }
      ExitCode code =
          Collections.max(
              List.of(ExitCode.of(changes), call.has(RENEW) ? ExitCode.CHANGES : ExitCode.SUCCESS));
      return code == ExitCode.CHANGES && !call.has(Flags.DETAILED_EXIT_CODE)
          ? ExitCode.SUCCESS
          : code;
    }
  }
}
