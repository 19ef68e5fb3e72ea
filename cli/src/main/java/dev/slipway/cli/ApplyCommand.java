package dev.slipway.cli;

import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** Deploys exactly the changes that an approval, a person or the flags have accepted. */
final class ApplyCommand implements Subcommand {
  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Create or change a cluster, and wait until it serves.",
        "slipway apply orders.yaml",
        "slipway apply orders.yaml --approval \"$(cat orders.approval)\"",
        "slipway apply orders.yaml --accept-risk irreversible,interrupts-clients");
    command.addPositional(Flags.file());
    Consent.addFlags(command);
    command.addOption(RiskApproval.option()).addOption(Flags.detailedExitCode());
    Connection.addFlagsForFile(command);
    TargetFlags.addForChanges(command);
  }

  @Override
  public ExitCode run(Invocation call) {
    Consent consent = Consent.of(call);
    SpecFile file = SpecFile.read(call.arguments().get(0), call);
    try (Connection connection = Connection.open(call, file)) {
      connection.announce(file.spec().name(), file.spec().namespaces().kafka());
      KubernetesTarget target = connection.target();
      Optional<String> approval = consent.to(diff(file, target));
      if (approval.isEmpty()) {
        return ExitCode.SUCCESS;
      }
      file.planning(spec -> target.deployApproved(spec, approval.get())).close();
      call.streams().out().println("Cluster " + file.spec().name() + " is ready.");
      return call.has(Flags.DETAILED_EXIT_CODE) ? ExitCode.CHANGES : ExitCode.SUCCESS;
    }
  }

  /** Returns the diff. If the account may not read, the failure lists what deploying needs, too. */
  private static Changes diff(SpecFile file, KubernetesTarget target) {
    try {
      return file.diff(target);
    } catch (ProvisioningException e) {
      if (e.code() == FailureCode.PERMISSION_DENIED) {
        // No changes have this approval.
        file.planning(spec -> target.progress(event -> {}).deployApproved(spec, "none")).close();
      }
      throw e;
    }
  }
}
