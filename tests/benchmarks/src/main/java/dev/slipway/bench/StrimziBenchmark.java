package dev.slipway.bench;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.strimzi.StrimziTarget;
import dev.slipway.testing.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Measures how long after the operator's last status a deployment returns. It needs the cluster of
 * {@code SLIPWAY_TEST_KUBECONFIG}, with a Strimzi operator that watches all namespaces.
 */
public final class StrimziBenchmark {
  private static final String NAME = "bench-strimzi";

  private StrimziBenchmark() {}

  /** Runs the benchmark. The argument is the number of changes of a setting, 3 if unspecified. */
  public static void main(String[] arguments) {
    int changes = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
    try (KubernetesClient client = TestCluster.clientBuilder().build()) {
      StrimziTarget target = StrimziTarget.of(client);
      for (int run = 0; run <= changes; run++) {
        Instant begin = Instant.now();
        String retention = Integer.toString(3_600_000 + run);
        cluster(NAME)
            .kraft()
            .kafka(kafka -> kafka.brokers(1).setting("log.retention.ms", retention))
            .deployTo(target)
            .close();
        Instant end = Instant.now();
        Instant status = lastStatus(client);
        System.out.printf(
            "%s: %.1f s, %.2f s after the status%n",
            run == 0 ? "first deployment" : "setting",
            Duration.between(begin, end).toMillis() / 1e3,
            Duration.between(status, end).toMillis() / 1e3);
      }
      target.attach(NAME).deleteWithVolumes();
    }
  }

  private static Instant lastStatus(KubernetesClient client) {
    String version = client.getApiGroup("kafka.strimzi.io").getPreferredVersion().getGroupVersion();
    List<Map<String, String>> conditions =
        client
            .genericKubernetesResources(version, "Kafka")
            .inNamespace(NAME)
            .withName(NAME)
            .require()
            .get("status", "conditions");
    return Instant.parse(conditions.get(conditions.size() - 1).get("lastTransitionTime"));
  }
}
