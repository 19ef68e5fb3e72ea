package dev.slipway.bench;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.dsl.NeedsKafka;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Measures the move of three brokers and their quorum to smaller volumes, with KRaft and with
 * ZooKeeper. For comparison each claim and its pod are deleted by hand, once the node before is
 * ready. Both alternate on the {@link TestCluster}, and a writer reports its longest wait.
 */
public final class MoveBenchmark {

  private static final String TOPIC = "orders";

  private MoveBenchmark() {}

  /** Runs the benchmark. The argument is the number of runs, 5 by default. */
  public static void main(String[] arguments) {
    int runs = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 5;
    try (KubernetesClient client = TestCluster.clientBuilder().build()) {
      for (String quorum : List.of("controller", "zookeeper")) {
        System.out.println("Three brokers, and three nodes of " + quorum);
        measure(client, quorum, runs);
      }
    }
  }

  private static void measure(KubernetesClient client, String quorum, int runs) {
    String name = "bench-move-" + quorum;
    KubernetesTarget target =
        KubernetesTarget.of(client).readyWithin(Duration.ofMinutes(15)).deleteEmptiedVolumes();
    Medians seconds = new Medians();
    try (KubernetesDeployment kafka = target.deploy(spec(name, quorum, runs + 1));
        SteadyWriter writer = new SteadyWriter(kafka.clientSettings(), TOPIC)) {
      for (int size = runs; size > 0; size--) {
        long begin = System.nanoTime();
        target.progress(writer::note).deploy(spec(name, quorum, size)).close();
        seconds.add("deployment", begin);
        System.out.println("  longest wait: " + writer.takeLongestWait());
        begin = System.nanoTime();
        for (String role : List.of(quorum, "broker")) {
          IntStream.range(0, 3)
              .forEach(ordinal -> replace(client, name, name + "-" + role + "-" + ordinal));
        }
        seconds.add("by hand", begin);
        System.out.println("  longest wait: " + writer.takeLongestWait());
      }
    }
    seconds.print();
    target.attach(name).deleteWithVolumes();
  }

  /** With Kafka 4.3, an empty controller joins its quorum without a deployment. */
  private static ClusterSpec spec(String name, String quorum, int gibibytes) {
    StorageSpec storage = persistent(gibibytes + "Gi");
    boolean usesKraft = quorum.equals("controller");
    NeedsKafka withQuorum =
        usesKraft
            ? cluster(name).kraft(controllers -> controllers.controllers(3).storage(storage))
            : cluster(name).zookeeper(servers -> servers.servers(3).storage(storage));
    return withQuorum
        .kafka(kafka ->
            kafka
                .brokers(3)
                .version(usesKraft ? "4.3.1" : "3.9.2")
                .storage(storage)
                .topic(TOPIC, topic -> topic.partitions(30)))
        .expose(nodePortPerBroker())
        .build();
  }

  private static void replace(KubernetesClient client, String namespace, String pod) {
    client.persistentVolumeClaims().inNamespace(namespace).withName("data-" + pod).delete();
    RollBenchmark.restart(client.pods().inNamespace(namespace).withName(pod));
  }
}
