package dev.slipway.it.kubernetes;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.it.embedded.MetadataMode;
import dev.slipway.testing.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Deploys a cluster, in a separate JVM that tests can kill. */
final class DeployProgram {
  private static final String START_MESSAGE = "begins";

  private DeployProgram() {}

  /**
   * Returns a cluster with the oldest tested Kafka. It uses ZooKeeper unless its name ends with
   * {@code kraft}.
   */
  static ClusterSpec spec(String name, long seed) {
    return (name.endsWith("kraft") ? MetadataMode.BROKERS : MetadataMode.ZOOKEEPER)
        .begin(name, 1)
        .kafka(
            kafka ->
                kafka
                    .brokers(1)
                    .version("3.8.1")
                    .setting("message.max.bytes", Long.toString(1_000_000 + seed))
                    .topic("t"))
        .build();
  }

  public static void main(String[] arguments) {
    try (KubernetesClient client = TestCluster.clientBuilder().build()) {
      ClusterSpec spec = spec(arguments[0], Long.parseLong(arguments[1]));
      System.out.println(START_MESSAGE);
      RealCluster.target(client).deploy(spec).close();
    }
  }

  static Process start(String name, long seed) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            DeployProgram.class.getName(),
            name,
            Long.toString(seed))
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  static void awaitStart(Process process) throws IOException {
    BufferedReader output =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    String line = output.readLine();
    if (!START_MESSAGE.equals(line)) {
      throw new IOException("the program printed: " + line + " (expected: " + START_MESSAGE + ")");
    }
  }
}
