package dev.slipway.bench;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.kubernetes.KubernetesResources;
import dev.slipway.testing.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures {@code slipway list} with more and more clusters in one namespace. Each has its
 * ConfigMaps, but no pods.
 */
public final class ListBenchmark {
  private static final String NAMESPACE = "bench-list";

  private ListBenchmark() {}

  /** Runs the benchmark. The argument is the number of runs. */
  public static void main(String[] arguments) throws Exception {
    Path jar =
        Path.of(ListBenchmark.class.getProtectionDomain().getCodeSource().getLocation().toURI())
            .resolve("../../../../cli/target/slipway.jar")
            .normalize();
    try (KubernetesClient client = TestCluster.clientBuilder().build()) {
      client
          .resource(
              new NamespaceBuilder().withNewMetadata().withName(NAMESPACE).endMetadata().build())
          .create();
      try {
        int created = 0;
        for (int clusters : List.of(1, 25, 50, 100)) {
          for (; created < clusters; created++) {
            create(client, "cluster-" + created);
          }
          List<Double> seconds = new ArrayList<>();
          for (int run = 0; run < Integer.parseInt(arguments[0]); run++) {
            seconds.add(list(jar, clusters));
          }
          System.out.printf("%d clusters: %.2f s%n", clusters, Medians.median(seconds));
        }
      } finally {
        client.namespaces().withName(NAMESPACE).delete();
      }
    }
  }

  private static void create(KubernetesClient client, String name) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name(name)
            .namespaces(NamespacesSpec.single(NAMESPACE))
            .kraft(kraft -> kraft.controllers(3))
            .kafka(kafka -> kafka.brokers(3))
            .build();
    KubernetesResources.manifests(spec, "1.36").objects().stream()
        .filter(ConfigMap.class::isInstance)
        .forEach(map -> client.resource(map).create());
  }

  private static double list(Path jar, int clusters) throws IOException, InterruptedException {
    long start = System.nanoTime();
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-jar",
                jar.toString(),
                "list",
                "--namespace=" + NAMESPACE,
                "--kubeconfig=" + TestCluster.kubeconfig())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    long lines = process.inputReader().lines().count();
    if (process.waitFor() != 0 || lines != clusters + 1) {
      throw new IllegalStateException(
          "slipway list has failed.\n  fix: build the command first, with -pl cli,tests/benchmarks");
    }
    return (System.nanoTime() - start) / 1e9;
  }
}
