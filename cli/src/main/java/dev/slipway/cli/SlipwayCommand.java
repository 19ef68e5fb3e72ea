package dev.slipway.cli;

import dev.slipway.core.json.SpecJson;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Parses the arguments, runs their subcommand, and turns its failure into an exit code. */
final class SlipwayCommand {
  static final List<String> NAMES =
      List.of(
          "validate",
          "render",
          "import",
          "diff",
          "apply",
          "list",
          "get",
          "status",
          "verify",
          "diagnose",
          "maintain",
          "restart",
          "rebalance",
          "recover",
          "backup",
          "restore",
          "delete-topics",
          "delete",
          "completion");

  private final StandardStreams streams;
  private final Cancellation cancellation;
  private final Connection.Factory connections;

  SlipwayCommand(StandardStreams streams, Cancellation cancellation) {
    this(streams, cancellation, Connection::ofEnvironment);
  }

  SlipwayCommand(
      StandardStreams streams, Cancellation cancellation, Connection.Factory connections) {
    this.streams = streams;
    this.cancellation = cancellation;
    this.connections = connections;
  }

  private static Subcommand subcommand(String name) {
    return switch (name) {
      case "validate" -> new ValidateCommand();
      case "render" -> new RenderCommand();
      case "import" -> new ImportCommand();
      case "diff" -> new DiffCommand();
      case "apply" -> new ApplyCommand();
      case "list" -> new ListCommand();
      case "get" -> new GetCommand();
      case "status" -> new StatusCommand();
      case "verify" -> new VerifyCommand();
      case "diagnose" -> new DiagnoseCommand();
      case "maintain" -> new MaintainCommand();
      case "restart" -> new RestartCommand();
      case "rebalance" -> new RebalanceCommand();
      case "recover" -> new RecoverCommand();
      case "backup" -> new BackupCommand();
      case "restore" -> new RestoreCommand();
      case "delete-topics" -> new DeleteTopicsCommand();
      case "delete" -> new DeleteCommand();
      default -> new CompletionCommand();
    };
  }

  ExitCode run(String... arguments) {
    ExitCode code;
    try {
      code = parseAndRun(arguments);
    } catch (ParameterException e) {
      streams.err().println("error: " + e.getMessage());
      UnmatchedArgumentException.printSuggestions(e, streams.err());
      streams
          .err()
          .println("  fix: see " + e.getCommandLine().getCommandSpec().qualifiedName() + " --help");
      code = ExitCode.FAILURE;
    } catch (SpecFile.InvalidException e) {
      streams.err().println(e.getMessage());
      code = ExitCode.FAILURE;
    } catch (RuntimeException | LinkageError | ServiceConfigurationError e) {
      if (cancellation.isTimedOut()) {
        streams.err().println("error: The time of --timeout has passed.");
      }
      code = Failures.print(e, streams.err());
    }
    if (streams.out().checkError()) {
      streams.err().println("error: The result could not be written to the standard output.");
      return ExitCode.FAILURE;
    }
    return code;
  }

  private ExitCode parseAndRun(String... arguments) {
    CompletableFuture<SpecJson> builtIn = CompletableFuture.supplyAsync(SpecJson::create);
    // Describing all subcommands takes time, which only their list and their completion need.
    boolean needsOne =
        arguments.length > 0 && NAMES.contains(arguments[0]) && !arguments[0].equals("completion");
    CommandLine line = commandLine(needsOne ? List.of(arguments[0]) : NAMES);
    ParseResult root = line.parseArgs(arguments);
    if (CommandLine.printHelpIfRequested(root)) {
      return ExitCode.SUCCESS;
    }
    if (!root.hasSubcommand()) {
      line.usage(streams.err());
      return ExitCode.FAILURE;
    }
    ParseResult parsed = root.subcommand();
    Optional<ClassLoader> plugIns =
        PlugIns.loader(Optional.ofNullable(parsed.matchedOptionValue(PlugIns.FLAG, null)));
    plugIns.ifPresent(Thread.currentThread()::setContextClassLoader);
    CommandSpelling spelling = new CommandSpelling(parsed);
    return spelling
        .toSpelling()
        .applyTo(() ->
            subcommand(parsed.commandSpec().name())
                .run(
                    new Invocation(
                        parsed,
                        streams,
                        cancellation,
                        plugIns.map(SpecJson::of).orElseGet(builtIn::join),
                        spelling)));
  }

  CommandLine commandLine(List<String> names) {
    CommandSpec root = command().name("slipway").versionProvider(Version::lines);
    root.addOption(
        OptionSpec.builder("--version")
            .versionHelp(true)
            .description("Print the version and the commit.")
            .build());
    Flags.describe(
        root,
        "Runs Kafka on Kubernetes, from a specification in YAML or JSON.",
        "slipway validate orders.yaml",
        "slipway diff orders.yaml",
        "slipway apply orders.yaml",
        "slipway apply --help");
    Map<String, String> codes = new LinkedHashMap<>();
    codes.put("0", "Success. For diff: there is nothing to change.");
    codes.put("1", "A failure that needs a correction.");
    codes.put("2", "diff has found changes.");
    codes.put("3", "A failure after which the same command can succeed later.");
    root.usageMessage()
        .synopsisSubcommandLabel("COMMAND")
        .commandListHeading("%nCommands:%n")
        .exitCodeListHeading("%nExit codes:%n")
        .exitCodeList(codes);
    for (String name : names) {
      CommandSpec command = command().name(name);
      subcommand(name).describe(command);
      root.addSubcommand(name, command.addOption(PlugIns.flag()));
    }
    return new CommandLine(root)
        .setOut(streams.out())
        .setErr(streams.err())
        .setExpandAtFiles(false)
        .setInterpolateVariables(false);
  }

  private CommandSpec command() {
    CommandSpec command = CommandSpec.wrapWithoutInspection(connections);
    command
        .usageMessage()
        .abbreviateSynopsis(true)
        .sortOptions(false)
        .width(100)
        .longOptionsMaxWidth(36)
        .optionListHeading("%nOptions:%n")
        .parameterListHeading("%n");
    return command.addOption(
        OptionSpec.builder("-h", "--help").usageHelp(true).description("Print this help.").build());
  }
}
