package dev.slipway.testing;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The disposable Kubernetes cluster of tests and benchmarks. They delete namespaces, install custom
 * resource definitions and disconnect nodes, so they never use the ordinary kubeconfig.
 *
 * <ul>
 *   <li>Up to three tests run at once, also of different classes. A class whose tests have an order
 *       counts as one test, and a class with {@code Isolated} runs alone. The longest classes have
 *       an {@code Order} and start first.
 *   <li>Classes with the tag {@code hosts-file} resolve only the names in {@code
 *       tests/it/src/test/resources/hosts}, and run before the other tests on Kubernetes.
 * </ul>
 */
public final class TestCluster {
  /** The environment variable with the path of the cluster's kubeconfig. */
  static final String VARIABLE = "SLIPWAY_TEST_KUBECONFIG";

  private TestCluster() {}

  /** Returns a builder of clients for the cluster. */
  public static KubernetesClientBuilder clientBuilder() {
    return new KubernetesClientBuilder().withConfig(config());
  }

  /** Returns the client configuration of the cluster. */
  public static Config config() {
    return Config.fromKubeconfig(kubeconfig().toFile());
  }

  /**
   * Returns the kubeconfig of the cluster.
   *
   * @throws IllegalStateException if the variable names none
   */
  public static Path kubeconfig() {
    return kubeconfig(System.getenv());
  }

  static Path kubeconfig(Map<String, String> environment) {
    String file = environment.getOrDefault(VARIABLE, "");
    if (!Files.isRegularFile(Path.of(file))) {
      throw new IllegalStateException(
          "environment variable "
              + VARIABLE
              + ": '"
              + file
              + "' (expected: the absolute path of the kubeconfig of a disposable cluster)\n"
              + "  fix: create one, such as by 'kind create cluster --kubeconfig <file>', and set"
              + " the variable; KUBECONFIG is not used");
    }
    return Path.of(file);
  }
}
