package dev.slipway.bench;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Measures one more topic on three combined nodes of the {@link TestCluster}: by an update, by a
 * deployment, and by a new admin client through the forwarded ports of an open deployment.
 */
public final class UpdateBenchmark {
  private static final int WARM_UP = 10;
  private static final int RUNS = 7;

  private UpdateBenchmark() {}

  /** Runs the benchmark with 20 topics, with 2,000, and with 2,000 and 500 users. */
  public static void main(String[] arguments) throws Exception {
    try (KubernetesClient client = TestCluster.clientBuilder().build()) {
      KubernetesTarget target = KubernetesTarget.of(client).readyWithin(Duration.ofMinutes(15));
      measure(target, spec("bench-update", 20));
      measure(target, spec("bench-update", 2_000));
      target.attach("bench-update").deleteWithVolumes();
      measure(target, withUsers(spec("bench-update-users", 2_000)));
      target.attach("bench-update-users").deleteWithVolumes();
    }
  }

  static ClusterSpec spec(String name, int topics) {
    return cluster(name)
        .kraft()
        .kafka(kafka -> {
          kafka.brokers(3);
          IntStream.range(0, topics)
              .forEach(i ->
                  kafka.topic("orders-" + i, topic -> topic.setting("retention.ms", "86400000")));
        })
        .build();
  }

  static ClusterSpec withUsers(ClusterSpec spec) {
    return cluster(spec)
        .secured(security -> {
          security.listener("client", Authentication.SCRAM_SHA_512);
          IntStream.range(0, 500)
              .forEach(i -> security.user("service-" + i, user -> user.produce("orders-" + i)));
        })
        .build();
  }

  static void measure(KubernetesTarget target, ClusterSpec spec) throws Exception {
    try (KubernetesDeployment kafka = target.deploy(spec)) {
      Map<String, Object> settings = kafka.clientSettings();
      Medians seconds = new Medians();
      for (int run = -WARM_UP; run < RUNS; run++) {
        if (run == 0) {
          seconds = new Medians();
        }
        String topic = UUID.randomUUID().toString();
        long begin = System.nanoTime();
        target.update(
            spec.name(), spec.name(), stored -> stored.editTopic("update-" + topic, options -> {}));
        seconds.add("update", begin);
        begin = System.nanoTime();
        try (Admin admin = Admin.create(settings)) {
          admin.createTopics(List.of(new NewTopic("admin-" + topic, 1, (short) 3))).all().get();
        }
        seconds.add("admin client", begin);
      }
      for (int run = 0; run < 3; run++) {
        ClusterSpec next = kafka.spec().editTopic("deploy-" + UUID.randomUUID(), options -> {});
        long begin = System.nanoTime();
        target.deploy(next).close();
        seconds.add("deploy", begin);
      }
      System.out.printf(
          "%n%d topics, %d users%n",
          spec.kafka().topics().size(),
          spec.security().map(security -> security.users().size()).orElse(0));
      seconds.print();
    }
  }
}
