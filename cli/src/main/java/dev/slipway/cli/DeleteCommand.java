package dev.slipway.cli;

import dev.slipway.kubernetes.KubernetesDeployment;
import picocli.CommandLine.Model.CommandSpec;

/** Deletes a cluster, with consent. */
final class DeleteCommand implements Subcommand {
  static final String VOLUMES = "--with-volumes";

  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Delete a cluster. Its volumes stay by default.",
        "slipway delete orders",
        "slipway delete orders --with-volumes --accept-risk deletes-data,irreversible,interrupts-clients");
    Connection.addFlagsForName(command);
    command.addOption(Flags.flag(VOLUMES, "Delete the volumes too, with all records."));
    Consent.addFlagsForOperation(command);
  }

  @Override
  public ExitCode run(Invocation call) {
    Consent consent = Consent.of(call);
    try (Connection connection = Connection.openForName(call);
        KubernetesDeployment cluster = connection.attach()) {
      connection.announce();
      if (call.has(VOLUMES)) {
        consent.to(cluster.deletionWithVolumes()).ifPresent(cluster::deleteWithVolumesApproved);
      } else {
        consent.to(cluster.deletion()).ifPresent(cluster::deleteApproved);
      }
      call.streams().out().println("Cluster " + connection.name() + " is deleted.");
      if (!call.has(VOLUMES)) {
        call.streams()
            .out()
            .println(
                "Any volumes stay, as PersistentVolumeClaims with the label slipway.dev/cluster="
                    + connection.name()
                    + ".");
      }
      return ExitCode.SUCCESS;
    }
  }
}
