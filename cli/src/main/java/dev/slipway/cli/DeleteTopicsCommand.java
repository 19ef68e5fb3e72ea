package dev.slipway.cli;

import dev.slipway.kubernetes.KubernetesTarget;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/** Deletes topics, with consent. */
final class DeleteTopicsCommand implements Subcommand {

  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Delete topics with their records.",
        "slipway delete-topics orders payments refunds",
        "slipway delete-topics orders payments --accept-risk deletes-data");
    Connection.addFlagsForName(command);
    command.addPositional(Flags.arguments(1, "TOPIC", "The whole names of topics.").build());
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
      List<String> topics = call.arguments(1);
      consent
          .to(target.diffDeleteTopics(name, namespace, topics))
          .ifPresent(approval -> {
            target.deleteTopicsApproved(name, namespace, approval, topics);
            call.streams()
                .out()
                .println(
                    "The topics are deleted. Remove them from your file too, or the next apply creates them again.");
          });
      return ExitCode.SUCCESS;
    }
  }
}
