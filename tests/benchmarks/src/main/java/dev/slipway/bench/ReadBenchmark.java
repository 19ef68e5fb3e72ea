package dev.slipway.bench;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.verify.existing.ExistingCluster;
import dev.slipway.verify.existing.Twin;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/**
 * Starts the twin of a cluster with 2,000 topics and 10,000 ACLs, and compares reading it with the
 * bare requests of an admin client. Run it with a heap of 256 MiB.
 */
public final class ReadBenchmark {
  private static final int TOPICS = 2_000;
  private static final int USERS = 100;
  private static final int ACLS_OF_USER = 100;

  private ReadBenchmark() {}

  /**
   * Runs the benchmark.
   *
   * @param arguments the number of runs
   */
  public static void main(String[] arguments) throws ExecutionException, InterruptedException {
    int runs = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 11;
    long start = System.nanoTime();
    try (EmbeddedDeployment kafka =
        Twin.of(original()).deployTo(EmbeddedTarget.create().readyWithin(Duration.ofMinutes(10)))) {
      System.out.printf(
          "start of the twin: %.0f s; heap: %d MiB%n",
          (System.nanoTime() - start) / 1e9, Runtime.getRuntime().maxMemory() >> 20);
      Map<String, Object> settings = kafka.clientSettings();
      Medians seconds = new Medians();
      for (int run = 0; run < runs; run++) {
        long begin = System.nanoTime();
        ClusterSpec read = ExistingCluster.of(settings).read().spec();
        seconds.add("reader", begin);
        if (read.kafka().topics().size() != TOPICS
            || read.security().orElseThrow().users().stream()
                    .mapToInt(user -> user.acls().size())
                    .sum()
                != USERS * ACLS_OF_USER) {
          throw new IllegalStateException("not all topics and ACLs were read");
        }
        begin = System.nanoTime();
        request(settings);
        seconds.add("admin client", begin);
      }
      seconds.print();
    }
  }

  private static ClusterSpec original() {
    return cluster("bench")
        .kraft(3)
        .kafka(kafka -> {
          kafka.brokers(30);
          IntStream.range(0, TOPICS)
              .forEach(number ->
                  kafka.topic(
                      "topic-" + number, topic -> topic.setting("retention.ms", "86400000")));
        })
        .secured(security ->
            IntStream.range(0, USERS)
                .forEach(number ->
                    security.user(
                        "user-" + number,
                        user ->
                            IntStream.range(0, ACLS_OF_USER)
                                .forEach(topic ->
                                    user.consume(
                                        "topic-" + (number * ACLS_OF_USER + topic) % TOPICS)))))
        .build();
  }

  private static void request(Map<String, Object> settings)
      throws ExecutionException, InterruptedException {
    try (Admin admin = Admin.create(settings)) {
      Set<String> names = admin.listTopics().names().get();
      KafkaFuture.allOf(
              admin.describeCluster().nodes(),
              admin.describeTopics(names).allTopicNames(),
              admin
                  .describeConfigs(
                      names.stream()
                          .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                          .toList())
                  .all(),
              admin.describeAcls(AclBindingFilter.ANY).values(),
              admin.describeClientQuotas(ClientQuotaFilter.all()).entities())
          .get();
    }
  }
}
