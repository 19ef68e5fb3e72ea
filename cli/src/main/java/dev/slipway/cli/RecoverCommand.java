package dev.slipway.cli;

import dev.slipway.kubernetes.KubernetesDeployment;
import picocli.CommandLine.Model.CommandSpec;

/** Elects leaders for partitions without a replica in sync, with consent. */
final class RecoverCommand implements Subcommand {

  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Elect leaders for partitions whose last replica in sync is lost.",
        "slipway recover orders",
        "slipway recover orders --accept-risk deletes-data");
    Connection.addFlagsForName(command);
    Consent.addFlagsForOperation(command);
  }

  @Override
  public ExitCode run(Invocation call) {
    Consent consent = Consent.of(call);
    try (Connection connection = Connection.openForName(call);
        KubernetesDeployment cluster = connection.attach()) {
      connection.announce();
      call.streams()
          .out()
          .println(
              consent
                  .to(cluster.recovery())
                  .map(cluster::recoverPartitionsApproved)
                  .map(elected -> "Partitions with a new leader: " + elected.size() + ".")
                  .orElse("Each partition has a leader."));
      return ExitCode.SUCCESS;
    }
  }
}
