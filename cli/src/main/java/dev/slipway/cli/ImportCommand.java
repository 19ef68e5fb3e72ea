package dev.slipway.cli;

import dev.slipway.strimzi.StrimziDescription;
import dev.slipway.strimzi.StrimziResources;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** Prints Strimzi's resources as a specification. */
final class ImportCommand implements Subcommand {
  static final String CLUSTER = "--cluster";

  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Print Strimzi's resources as a specification, and what is left out.",
        "slipway import strimzi/ > orders.yaml",
        "kubectl get kafka,kafkanodepool,kafkatopic,kafkauser -o yaml | slipway import -");
    command
        .addPositional(
            Flags.arguments(0, "PATH", "Files or folders with YAML, or - for standard input.")
                .build())
        .addOption(
            Flags.text(CLUSTER, "NAME", "The Kafka resource, if the files have several.").build());
  }

  @Override
  public ExitCode run(Invocation call) {
    StrimziDescription read = read(call);
    call.streams().out().print(call.json().writeYaml(read.spec()));
    read.rankedOmissions()
        .forEach(omission -> call.streams().err().println("omission: " + omission));
    return ExitCode.SUCCESS;
  }

  private static StrimziDescription read(Invocation call) {
    Optional<String> cluster = call.text(CLUSTER);
    if (!call.arguments().contains(SpecFile.STANDARD_INPUT)) {
      List<Path> paths = call.arguments().stream().map(Path::of).toList();
      return cluster
          .map(name -> StrimziResources.read(paths, name))
          .orElseGet(() -> StrimziResources.read(paths));
    }
    if (call.arguments().size() > 1 || cluster.isPresent()) {
      throw new CommandException(
          "The standard input can't be combined with files or with " + CLUSTER + ".",
          "save it in a file, and name that file");
    }
    return StrimziResources.parse(
        call.cancellation().whileIdle(() -> SpecFile.input(call.streams())));
  }
}
