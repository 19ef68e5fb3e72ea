package dev.slipway.it.kubernetes;

import dev.slipway.bitnami.BitnamiRelease;
import dev.slipway.testing.ChartStandIn;
import dev.slipway.testing.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Makes one call of a takeover, and halts its JVM at the first message that has a text. */
final class TakeoverProgram {
  private static final int EXIT_CODE = 9;

  private TakeoverProgram() {}

  public static void main(String[] arguments) {
    try (KubernetesClient client = TestCluster.clientBuilder().build()) {
      BitnamiRelease release =
          BitnamiRelease.of(client, arguments[0], ChartStandIn.RELEASE)
              .progress(message -> {
                System.out.println(message);
                if ((message.phase() + ": " + message.message()).contains(arguments[2])) {
                  Runtime.getRuntime().halt(EXIT_CODE);
                }
              });
      switch (arguments[1]) {
        case "takeOver" -> release.takeOver(release.inspect().spec()).close();
        case "rollBack" -> release.rollBack();
        default -> System.out.println(release.finish());
      }
    }
  }

  /** Runs the program, and checks that it was halted. */
  static void killAt(String namespace, String call, String message)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.util.logging.config.file=src/test/logging.properties",
                "-cp",
                System.getProperty("java.class.path"),
                TakeoverProgram.class.getName(),
                namespace,
                call,
                message)
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != EXIT_CODE) {
      throw new AssertionError(call + " didn't reach '" + message + "':\n" + output);
    }
  }
}
