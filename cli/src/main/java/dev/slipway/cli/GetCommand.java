package dev.slipway.cli;

import dev.slipway.core.model.ClusterSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Prints the stored specification of a cluster. */
final class GetCommand implements Subcommand {
  static final String SECRETS = "--show-secrets";

  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Print the stored specification of a cluster as YAML.",
        "slipway get orders > orders.yaml");
    Connection.addFlagsForName(command);
    command.addOption(Flags.flag(SECRETS, "Print secret settings, variables and passwords too."));
  }

  @Override
  public ExitCode run(Invocation call) {
    try (Connection connection = Connection.openForName(call)) {
      ClusterSpec spec = connection.target().spec(connection.name(), connection.namespace());
      call.streams()
          .out()
          .print(
              call.has(SECRETS)
                  ? call.json().writeYaml(spec)
                  : call.json().writeYamlWithHiddenSecrets(spec));
      return ExitCode.SUCCESS;
    }
  }
}
