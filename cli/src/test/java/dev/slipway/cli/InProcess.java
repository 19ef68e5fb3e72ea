package dev.slipway.cli;

import io.fabric8.kubernetes.client.Config;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;

/** Runs the command in the JVM of the test. */
final class InProcess {
  private InProcess() {}

  static Shell.Result run(String input, boolean isTerminal, String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    StandardStreams streams =
        new StandardStreams(
            new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
            new PrintWriter(out),
            new PrintWriter(err),
            () -> isTerminal);
    try {
      int code = new SlipwayCommand(streams, new Cancellation()).run(arguments).number();
      return new Shell.Result(code, out.toString(), err.toString());
    } finally {
      System.clearProperty(Config.KUBERNETES_KUBECONFIG_FILE);
    }
  }
}
