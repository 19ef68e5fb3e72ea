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
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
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
