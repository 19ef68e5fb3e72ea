package dev.slipway.bench;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.testing.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Measures a secured cluster of three brokers with 20 topics and 5 users, and with ten and a
 * hundred times as many, on the {@link TestCluster}. {@link GuardTimes} follows.
 */
public final class SizeBenchmark {
  private SizeBenchmark() {}

  /** Runs the benchmark. The second argument selects {@code deploy} or {@code guard}. */
  public static void main(String[] arguments) throws Exception {
    Pattern parts = Pattern.compile(arguments.length > 1 ? arguments[1] : ".");
    if (parts.matcher("deploy").find()) {
      deployEachSize();
    }
    if (parts.matcher("guard").find()) {
      GuardTimes.measure(arguments.length > 0 ? Integer.parseInt(arguments[0]) : 5);
    }
  }

  private static void deployEachSize() {
    System.out.printf(
        "| topics, users | deploy s | without a change s | diff s | verify s |%n|---|---|---|---|---|%n");
    try (KubernetesClient client = TestCluster.clientBuilder().build()) {
      KubernetesTarget target = KubernetesTarget.of(client).readyWithin(Duration.ofMinutes(15));
      for (int factor : List.of(1, 10, 100)) {
        ClusterSpec spec = spec(factor);
        double first = seconds(() -> target.deploy(spec).close());
        double again = seconds(() -> target.deploy(spec).close());
        double diff = seconds(() -> requireEmpty(target.diff(spec)));
        try (KubernetesDeployment kafka = target.attach(spec.name())) {
          System.out.printf(
              "| %d, %d | %.1f | %.1f | %.1f | %.1f |%n",
              20 * factor,
              5 * factor,
              first,
              again,
              diff,
              seconds(() -> kafka.verify(Duration.ofMinutes(5)).orThrow()));
          kafka.deleteWithVolumes();
        }
      }
    }
  }

  private static ClusterSpec spec(int factor) {
    return cluster("bench-size-" + factor)
        .kraft(1)
        .kafka(kafka -> {
          kafka.brokers(3);
          IntStream.range(0, 20 * factor)
              .forEach(i ->
                  kafka.topic(
                      "orders-" + i,
                      topic -> topic.partitions(2).setting("retention.ms", "86400000")));
        })
        .secured(security -> {
          security.listener("client", Authentication.SCRAM_SHA_512);
          IntStream.range(0, 5 * factor)
              .forEach(i -> security.user("service-" + i, user -> user.produce("orders-" + i)));
        })
        .build();
  }

  private static double seconds(Runnable task) {
    long begin = System.nanoTime();
    task.run();
    return (System.nanoTime() - begin) / 1e9;
  }

  private static void requireEmpty(Changes changes) {
    if (!changes.isEmpty()) {
      throw new IllegalStateException(
          "diff after a deployment: " + changes + " (expected: no changes)");
    }
  }
}
