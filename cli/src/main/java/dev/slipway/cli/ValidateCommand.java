package dev.slipway.cli;

import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.KubernetesResources;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/** Prints the mistakes, errors and warnings of files. */
final class ValidateCommand implements Subcommand {
  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Print all problems and warnings of files, without a cluster.",
        "slipway validate orders.yaml",
        "slipway validate clusters/*.yaml");
    command.addPositional(
        Flags.argument("FILE", "Specifications in YAML or JSON, or - for standard input.")
            .index("0..*")
            .arity("1..*")
            .type(String[].class)
            .build());
  }

  @Override
  public ExitCode run(Invocation call) {
    ExitCode code = ExitCode.SUCCESS;
    for (String name : call.arguments()) {
      try {
        code = isValid(SpecFile.read(name, call), call.streams().out()) ? code : ExitCode.FAILURE;
      } catch (SpecFile.InvalidException e) {
        call.streams().out().println(e.getMessage());
        code = ExitCode.FAILURE;
      } catch (CommandException | UncheckedIOException | IllegalArgumentException e) {
        code = Failures.print(e, call.streams().err());
      }
    }
    return code;
  }

  private static boolean isValid(SpecFile file, PrintWriter out) {
    List<Problem> problems = KubernetesResources.problems(file.spec());
    if (!problems.isEmpty()) {
      out.println(file.describe(problems));
    }
    boolean isValid = problems.stream().noneMatch(one -> one.severity() == Severity.ERROR);
    if (isValid) {
      out.println(file.name() + ": valid");
    }
    return isValid;
  }
}
