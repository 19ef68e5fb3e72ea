package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.bitnami.BitnamiRelease;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.strimzi.StrimziTarget;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests each operation with a kubeconfig whose API server doesn't exist. */
class UnreachableApiServerTest {
  private static final ClusterSpec SPEC = cluster("orders").kraft(1).kafka(1).build();

  @Test
  @Tag("thorough")
  void namesAddressAndCause() throws IOException {
    // A socket that is bound but doesn't listen keeps its port closed.
    try (Socket closed = new Socket()) {
      closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      String address = "https://127.0.0.1:" + closed.getLocalPort();
      Config config = new ConfigBuilder(Config.empty()).withMasterUrl(address).build();
      try (KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build()) {
        Map<String, CompletableFuture<Void>> running = new TreeMap<>();
        operations(client)
            .forEach((name, operation) ->
                running.put(
                    name, CompletableFuture.runAsync(operation, task -> new Thread(task).start())));

        running.forEach((name, operation) ->
            assertThat(operation.handle((done, failure) -> failure).join())
                .as(name)
                .cause()
                .isInstanceOf(ProvisioningException.class)
                .satisfies(hasCode(FailureCode.API_SERVER_ERROR))
                .hasMessageContainingAll("API server " + address, "Connection refused"));
      }
    }
  }

  @SuppressWarnings("CheckReturnValue") // each call throws
  private static Map<String, Runnable> operations(KubernetesClient client) {
    KubernetesTarget target = KubernetesTarget.of(client);
    StrimziTarget strimzi = StrimziTarget.of(client);
    BitnamiRelease release = BitnamiRelease.of(client, "kafka", "orders");
    Map<String, Runnable> operations = new TreeMap<>();
    operations.put("deploy", () -> target.deploy(SPEC));
    operations.put("diff", () -> target.diff(SPEC));
    operations.put("manifests", () -> target.manifests(SPEC));
    operations.put("rehearse", () -> target.rehearse(SPEC));
    operations.put("checkExposures", () -> target.checkExposures(SPEC));
    operations.put("attach", () -> target.attach("orders", "kafka"));
    operations.put("maintain", () -> target.maintain("orders", "kafka"));
    operations.put("Strimzi: deploy", () -> strimzi.deploy(SPEC));
    operations.put("Strimzi: diff", () -> strimzi.diff(SPEC));
    operations.put("Strimzi: manifests", () -> strimzi.manifests(SPEC));
    operations.put("Strimzi: attach", () -> strimzi.attach("orders", "kafka"));
    operations.put("Strimzi: read", () -> strimzi.read("orders", "kafka"));
    operations.put("Bitnami: inspect", release::inspect);
    operations.put("Bitnami: takeOver", () -> release.takeOver(SPEC));
    return operations;
  }
}
