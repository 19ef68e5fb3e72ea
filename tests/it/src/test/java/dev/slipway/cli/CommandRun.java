package dev.slipway.cli;

import dev.slipway.kubernetes.KubernetesTarget;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The result of the command {@code slipway}, which has run in this JVM without a terminal. */
public record CommandRun(int exitCode, String out, String err) {

  /** Runs the command with a target in place of a kubeconfig, and with a standard input. */
  public static CommandRun of(KubernetesTarget target, String input, List<String> arguments) {
    return run(target, input, arguments, new StringWriter(), new StringWriter());
  }

  /** Runs the command, and returns both streams as {@code out}, in the order of a screen. */
  public static CommandRun onScreen(KubernetesTarget target, List<String> arguments) {
    return onScreen(target, "", arguments);
  }

  /** Runs the command with a standard input, and returns both streams as {@code out}. */
  public static CommandRun onScreen(KubernetesTarget target, String input, List<String> arguments) {
    StringWriter screen = new StringWriter();
    CommandRun run = run(target, input, arguments, screen, screen);
    return new CommandRun(run.exitCode(), run.out(), "");
  }

  private static CommandRun run(
      KubernetesTarget target,
      String input,
      List<String> arguments,
      StringWriter out,
      StringWriter err) {
    StandardStreams streams =
        new StandardStreams(
            new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
            new PrintWriter(out),
            new PrintWriter(err),
            () -> false);
    ExitCode code =
        new SlipwayCommand(
                streams,
                new Cancellation(),
                call -> new Connection(call, target, "in a test", () -> {}))
            .run(arguments.toArray(String[]::new));
    return new CommandRun(code.number(), out.toString(), err.toString());
  }

  /** Returns the names of all subcommands. */
  public static List<String> names() {
    return SlipwayCommand.NAMES;
  }
}
