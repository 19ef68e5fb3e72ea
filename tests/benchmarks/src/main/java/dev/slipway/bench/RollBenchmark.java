package dev.slipway.bench;

import static dev.slipway.core.model.StorageSpec.persistent;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.mesh.istio.Istio.istio;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Measures a deployment that restarts three brokers for a setting which they read only at startup.
 * For comparison three pods are deleted by hand, each once the one before is ready. Both alternate
 * on the {@link TestCluster}, and a migration to KRaft follows. A writer reports its longest wait.
 * If Istio is installed, all is repeated in it.
 */
public final class RollBenchmark {
  private static final String NAME = "bench-roll";
  private static final String TOPIC = "orders";
  private static final int BROKERS = 3;

  private RollBenchmark() {}

  /** Runs the benchmark. The argument is the number of runs, 5 by default. */
  public static void main(String[] arguments) {
    int runs = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 5;
    ClusterSpec plain =
        cluster(NAME)
            .zookeeper(servers -> servers.servers(3).storage(persistent("1Gi")))
            .kafka(
                kafka ->
                    kafka
                        .brokers(BROKERS)
                        .storage(persistent("1Gi"))
                        .topic(TOPIC, topic -> topic.partitions(30)))
            .expose(nodePortPerBroker())
            .build();
    try (KubernetesClient client = TestCluster.clientBuilder().build()) {
      System.out.println("Without a mesh");
      measure(client, plain, runs);
      if (client.namespaces().withName("istio-system").get() != null) {
        System.out.println("In Istio");
        measure(client, cluster(plain).mesh(istio()).build(), runs);
      }
    }
  }

  private static void measure(KubernetesClient client, ClusterSpec spec, int runs) {
    KubernetesTarget target = KubernetesTarget.of(client).readyWithin(Duration.ofMinutes(15));
    KubernetesDeployment kafka = target.deploy(spec);
    Medians seconds = new Medians();
    try (SteadyWriter writer = new SteadyWriter(kafka.clientSettings(), TOPIC)) {
      ClusterSpec changed = spec;
      for (int run = 1; run <= runs; run++) {
        String requests = Integer.toString(500 + run);
        changed =
            cluster(spec)
                .kafka(brokers -> brokers.setting("queued.max.requests", requests))
                .build();
        long begin = System.nanoTime();
        target.progress(writer::note).deploy(changed).close();
        seconds.add("deployment", begin);
        System.out.println("  longest wait: " + writer.takeLongestWait());
        begin = System.nanoTime();
        for (int broker = 0; broker < BROKERS; broker++) {
          restart(client.pods().inNamespace(NAME).withName(NAME + "-broker-" + broker));
        }
        seconds.add("by hand", begin);
        System.out.println("  longest wait: " + writer.takeLongestWait());
      }
      seconds.print();
      target.progress(writer::note).deploy(cluster(changed).kraft(1).build()).close();
      System.out.println("migration to kraft(1), longest wait: " + writer.takeLongestWait());
    }
    kafka.close();
    target.attach(NAME).deleteWithVolumes();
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
