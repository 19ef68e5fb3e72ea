package dev.slipway.it.kubernetes;

import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.testing.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Changes a cluster, and halts at the first progress message with some text. */
final class ChangeProgram {
  static final int EXIT_CODE = 9;

  private ChangeProgram() {}

  public static void main(String[] arguments) throws IOException {
    ClusterSpec spec = SpecJson.create().read(Files.readString(Path.of(arguments[0])));
    try (KubernetesClient client = TestCluster.clientBuilder().build()) {
      RealCluster.target(client)
          .progress(messages -> {
            System.out.println(messages);
            if (messages.message().contains(arguments[1])) {
              Runtime.getRuntime().halt(EXIT_CODE);
            }
          })
          .deploy(spec)
          .close();
    }
  }

  /**
   * Starts the program in a separate JVM.
   *
   * @param spec the file with the specification
   * @param text the text of the message at which the program halts
   * @param output the file for the output
   */
  static Process start(Path spec, String text, Path output) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Djava.util.logging.config.file=src/test/logging.properties",
            "-cp",
            System.getProperty("java.class.path"),
            ChangeProgram.class.getName(),
            spec.toString(),
            text)
        .redirectOutput(output.toFile())
        .redirectErrorStream(true)
        .start();
  }
}
