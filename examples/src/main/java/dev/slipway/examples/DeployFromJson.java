package dev.slipway.examples;

import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Path;

/** An example that deploys the specification of a tenant and verifies the cluster. */
public final class DeployFromJson {
  private DeployFromJson() {}

  /**
   * Deploys and verifies a cluster, and prints its bootstrap servers.
   *
   * @param arguments the file with the specification
   */
  public static void main(String[] arguments) {
    if (arguments.length != 1) {
      throw new IllegalArgumentException(
          "Pass one file with a specification, such as examples/tenant.json.");
    }
    ClusterSpec spec =
        SpecJson.of(DeployFromJson.class.getClassLoader()).read(Path.of(arguments[0]));
    try (KubernetesClient client = new KubernetesClientBuilder().build();
        KubernetesDeployment kafka = KubernetesTarget.of(client).deploy(spec)) {
      kafka.verify().orThrow();
      System.out.println("bootstrap.servers=" + kafka.bootstrapServers());
    }
  }
}
