package dev.slipway.it.kubernetes;

import dev.slipway.testing.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;

/** Deploys a cluster, and halts as soon as the first broker has got its new address. */
final class AddressChangeProgram {
  static final int EXIT_CODE = 9;

  private AddressChangeProgram() {}

  public static void main(String[] arguments) {
    try (KubernetesClient client = TestCluster.clientBuilder().build()) {
      RealCluster.target(client)
          .progress(event -> {
            if (event.message().startsWith("broker 0 now advertises ")
                && event.message().contains(arguments[0])) {
              Runtime.getRuntime().halt(EXIT_CODE);
            }
          })
          .deploy(DynamicListenersClusterTest.loadBalancerSpec())
          .close();
    }
  }

  /**
   * Starts the program in a separate JVM.
   *
   * @param address the new address of broker 0
   */
  static Process start(String address) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            AddressChangeProgram.class.getName(),
            address)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }
}
