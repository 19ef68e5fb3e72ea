package dev.slipway.bench;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.concurrent.TimeUnit;

/**
 * Measures a deployment that restarts three brokers for a setting which they read only at startup.
 * For comparison three pods are deleted by hand, each once the one before is ready. Both alternate
 * on the {@link TestCluster}.
 */
public final class RollBenchmark {
  private static final String NAME = "bench-roll";
  private static final int BROKERS = 3;

  private RollBenchmark() {}

  /** Runs the benchmark. The argument is the number of runs, 5 by default. */
  public static void main(String[] arguments) {
    int runs = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 5;
    try (KubernetesClient client = TestCluster.clientBuilder().build()) {
      KubernetesTarget target = KubernetesTarget.of(client);
      KubernetesDeployment kafka = target.deploy(spec(0));
      Medians seconds = new Medians();
      for (int run = 1; run <= runs; run++) {
        long begin = System.nanoTime();
        kafka.close();
        kafka = target.deploy(spec(run));
        seconds.add("deployment", begin);
        begin = System.nanoTime();
        for (int broker = 0; broker < BROKERS; broker++) {
          restart(client.pods().inNamespace(NAME).withName(NAME + "-broker-" + broker));
        }
        seconds.add("by hand", begin);
        // The deployment also waits until replicas are in sync. The deletion by hand doesn't.
        System.out.println(kafka.verify().failures());
      }
      kafka.deleteWithVolumes();
      seconds.print();
    }
  }

  private static ClusterSpec spec(int run) {
    return cluster(NAME)
        .zookeeper(1)
        .kafka(
            kafka ->
                kafka
                    .brokers(BROKERS)
                    .setting("queued.max.requests", Integer.toString(500 + run))
                    .topic("orders", topic -> topic.partitions(30)))
        .build();
  }

  private static void restart(PodResource pod) {
    String before = pod.get().getMetadata().getUid();
    pod.delete();
    pod.waitUntilCondition(
        now ->
            now != null && !now.getMetadata().getUid().equals(before) && Readiness.isPodReady(now),
        5,
        TimeUnit.MINUTES);
  }
}
