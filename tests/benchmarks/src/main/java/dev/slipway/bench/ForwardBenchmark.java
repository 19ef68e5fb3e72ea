package dev.slipway.bench;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.portForward;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Measures the throughput of clients through ports that the API server forwards, and for comparison
 * through NodePorts of the same brokers. Both alternate on the {@link TestCluster}. Clients have
 * their defaults and partitions one replica, so that brokers have little other work.
 */
public final class ForwardBenchmark {
  private static final String NAME = "bench-forward";
  private static final int PARTITIONS = 3;
  private static final int BYTES = 100 << 20;
  private static final List<Integer> SIZES = List.of(1 << 10, 100 << 10);
  private static final List<String> LISTENERS = List.of("direct", "forwarded");

  private final Map<String, List<Double>> speeds = new LinkedHashMap<>();
  private final KubernetesDeployment kafka;
  private int topics;

  private ForwardBenchmark(KubernetesDeployment kafka) {
    this.kafka = kafka;
  }

  /**
   * Runs the benchmark. The argument is the number of runs, 5 by default. One warm-up run comes
   * first and isn't counted.
   */
  public static void main(String[] arguments) throws ExecutionException, InterruptedException {
    int runs = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 5;
    ClusterSpec spec =
        cluster(NAME)
            .zookeeper(1)
            .kafka(PARTITIONS)
            .expose("direct", nodePortPerBroker())
            .expose("forwarded", portForward())
            .build();
    try (KubernetesClient client = TestCluster.clientBuilder().build();
        KubernetesDeployment kafka = KubernetesTarget.of(client).deploy(spec)) {
      try {
        new ForwardBenchmark(kafka).run(runs);
      } finally {
        kafka.deleteWithVolumes();
      }
    }
  }

  private void run(int runs) throws ExecutionException, InterruptedException {
    for (int run = 0; run <= runs; run++) {
      for (int size : SIZES) {
        for (int i = 0; i < LISTENERS.size(); i++) {
          measure(LISTENERS.get((i + run) % LISTENERS.size()), size);
        }
      }
      if (run == 0) {
        speeds.clear();
      }
    }
    System.out.printf("%n| MB/s | direct | forwarded | forwarded / direct |%n|---|---|---|---|%n");
    for (int size : SIZES) {
      for (String what : List.of("written", "read")) {
        double direct = median(key("direct", size, what));
        double forwarded = median(key("forwarded", size, what));
        System.out.printf(
            "| %d KiB %s | %.0f | %.0f | %.2f |%n",
            size >> 10, what, direct, forwarded, forwarded / direct);
      }
    }
  }

  private void measure(String listener, int size) throws ExecutionException, InterruptedException {
    Map<String, Object> settings = kafka.clientSettings(listener);
    String topic = "records-" + topics++;
    Records records = new Records(topic, PARTITIONS, size, BYTES / size);
    try (Admin admin = Admin.create(settings)) {
      admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1))).all().get();
      measureSpeed(listener, size, "written", () -> records.write(settings));
      measureSpeed(listener, size, "read", () -> records.read(settings));
      admin.deleteTopics(List.of(topic)).all().get();
    }
  }

  private void measureSpeed(String listener, int size, String what, Runnable work) {
    long begin = System.nanoTime();
    work.run();
    double speed = BYTES * 1e3 / (System.nanoTime() - begin);
    speeds.computeIfAbsent(key(listener, size, what), first -> new ArrayList<>()).add(speed);
    System.out.printf("%s %.0f MB/s%n", key(listener, size, what), speed);
  }

  private static String key(String listener, int size, String what) {
    return "%s, %d KiB %s".formatted(listener, size >> 10, what);
  }

  private double median(String key) {
    return Medians.median(speeds.getOrDefault(key, List.of()));
  }
}
