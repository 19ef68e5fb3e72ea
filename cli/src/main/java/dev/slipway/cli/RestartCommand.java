package dev.slipway.cli;

import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import picocli.CommandLine.Model.CommandSpec;

/** Restarts the nodes of a cluster, one at a time. */
final class RestartCommand implements Subcommand {

  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Restart nodes one at a time, while the quorum and the replicas allow it.",
        "slipway restart orders",
        "slipway restart orders orders-broker-1");
    Connection.addFlagsForName(command);
    command.addPositional(
        Flags.arguments(1, "NODE", "The names of pods. By default, all nodes.")
            .arity("0..*")
            .required(false)
            .build());
    Consent.addFlagsForOperation(command);
  }

  @Override
  public ExitCode run(Invocation call) {
    Consent consent = Consent.of(call);
    try (Connection connection = Connection.openForName(call)) {
      connection.announce();
      KubernetesTarget target = connection.target();
      String name = connection.name();
      String namespace = connection.namespace();
      String[] nodes = call.arguments(1).toArray(String[]::new);
      Changes changes = target.diffRestart(name, namespace, nodes);
      // A node without a pod has no change, but the restart waits for it.
      String approval = consent.to(changes).orElseGet(changes.summary()::approval);
      target.restartApproved(name, namespace, approval, nodes);
      call.streams().out().println("Cluster " + name + " is ready.");
      return ExitCode.SUCCESS;
    }
  }
}
