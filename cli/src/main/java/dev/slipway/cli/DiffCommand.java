package dev.slipway.cli;

import dev.slipway.kubernetes.advice.WaysIn;
import dev.slipway.kubernetes.change.Changes;
import picocli.CommandLine.Model.CommandSpec;

/** Prints the changes that a file would make, and their approval. */
final class DiffCommand implements Subcommand {
  static final String EXPOSURES = "--check-exposures";

  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Print what apply would change, with the risks and the approval.",
        "slipway diff orders.yaml",
        "slipway diff orders.yaml --context production -o markdown > comment.md");
    command
        .addPositional(Flags.file())
        .addOption(Flags.output(Results.TEXT, "markdown", "html", Results.JSON))
        .addOption(Results.explain())
        .addOption(
            Flags.flag(
                EXPOSURES,
                "Print which exposures work in this Kubernetes cluster, in place of the diff."))
        .addOption(RiskApproval.option());
    Connection.addFlagsForFile(command);
    TargetFlags.addForChanges(command);
  }

  @Override
  public ExitCode run(Invocation call) {
    SpecFile file = SpecFile.read(call.arguments().get(0), call);
    try (Connection connection = Connection.open(call, file)) {
      connection.announce(file.spec().name(), file.spec().namespaces().kafka());
      if (call.has(EXPOSURES)) {
        WaysIn exposures = file.planning(connection.target()::checkExposures);
        Results.print(call, exposures);
        return ExitCode.SUCCESS;
      }
      Changes changes = file.diff(connection.target());
      Results.print(call, changes);
      ExitCode code = ExitCode.of(changes);
      if (code == ExitCode.CHANGES || code == ExitCode.RETRYABLE) {
        String approval = "Approval: " + changes.summary().approval();
        switch (call.format()) {
          case "", Results.TEXT -> call.streams().out().println(approval);
          case "html" -> call.streams().err().println(approval);
          default -> {}
        }
        RiskApproval.require(call, changes.summary());
      }
      return code;
    }
  }
}
