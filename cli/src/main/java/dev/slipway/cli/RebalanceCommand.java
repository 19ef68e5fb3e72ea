package dev.slipway.cli;

import dev.slipway.kubernetes.KubernetesDeployment;
import picocli.CommandLine.Model.CommandSpec;

/** Spreads the replicas of a cluster over its brokers. */
final class RebalanceCommand implements Subcommand {

  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Move replicas, so that all brokers and racks have their share.",
        "slipway rebalance orders --throttle-replication 50Mi");
    Connection.addFlagsForName(command);
    TargetFlags.addThrottle(command);
    TargetFlags.addLimit(command);
  }

  @Override
  public ExitCode run(Invocation call) {
    try (Connection connection = Connection.openForName(call);
        KubernetesDeployment cluster = connection.attach()) {
      connection.announce();
      cluster.rebalance();
      call.streams().out().println("Cluster " + connection.name() + " is balanced.");
      return ExitCode.SUCCESS;
    }
  }
}
