package dev.slipway.it.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.Until;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Reuses one data folder for clusters of different sizes, one after the other. An application
 * creates a topic in each of them. Then one broker at random is stopped: the application writes to
 * all topics in a transaction, reads them, and commits offsets.
 */
final class BrokerCounts {
  private static final int MAX_BROKERS = 4;
  private static final int PARTITIONS = 2;
  private static final String GROUP = "application";

  private final Path folder;
  private final MetadataMode mode;
  private final Random random;
  private final List<String> topics = new ArrayList<>();
  private long written;

  BrokerCounts(Path folder, MetadataMode mode, long seed) {
    this.folder = folder;
    this.mode = mode;
    this.random = new Random(seed);
  }

  /** Deploys clusters with these numbers of brokers in turn. */
  void run(List<Integer> sizes) throws Exception {
    int most = 0;
    for (int brokers : sizes) {
      if (brokers < most) {
        assertRefused(brokers, most);
      } else {
        most = brokers;
        deployAndUse(brokers);
      }
    }
  }

  /** Returns the given count of random cluster sizes. */
  static List<Integer> sizes(int count, long seed) {
    return new Random(seed).ints(count, 1, MAX_BROKERS + 1).boxed().toList();
  }

  private ClusterSpec spec(int brokers) {
    return mode.begin("sizes", 1).kafka(brokers).build();
  }

  private EmbeddedTarget target() {
    return EmbeddedTarget.create().dataIn(folder);
  }

  private void assertRefused(int brokers, int most) {
    assertThatThrownBy(() -> target().deploy(spec(brokers)))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("brokers: " + brokers + " (expected: at least " + most);
  }

  private void deployAndUse(int brokers) throws Exception {
    try (EmbeddedDeployment kafka = target().deploy(spec(brokers))) {
      String topic = "of-" + brokers + "-" + topics.size();
      try (Admin admin = Clients.admin(kafka.bootstrapServers())) {
        admin
            .createTopics(List.of(new NewTopic(topic, Optional.of(PARTITIONS), Optional.empty())))
            .all()
            .get();
        topics.add(topic);
        use(kafka);
        assertThat(minimum(admin, "__transaction_state")).isEqualTo(minimum(admin, topic));
      }
      if (brokers > 1) {
        assertThat(kafka.verify().orThrow().notes()).isEmpty();
        int stopped = random.nextInt(brokers);
        kafka.broker(stopped).stop();
        use(kafka);
        kafka.broker(stopped).start();
      }
    }
  }

  private static String minimum(Admin admin, String topic) throws Exception {
    return admin
        .describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, topic)))
        .all()
        .get()
        .values()
        .iterator()
        .next()
        .get("min.insync.replicas")
        .value();
  }

  /**
   * Writes one record to each partition, reads all records that are new to the group, and commits.
   */
  private void use(EmbeddedDeployment kafka) throws Exception {
    String value = Long.toString(++written);
    try (KafkaProducer<String, String> producer =
        Clients.producer(
            kafka.bootstrapServers(),
            Map.of(
                "acks",
                "all",
                "transactional.id",
                GROUP,
                "delivery.timeout.ms",
                (int) Until.LIMIT.toMillis(),
                "request.timeout.ms",
                5_000))) {
      producer.initTransactions();
      producer.beginTransaction();
      for (String topic : topics) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
          producer.send(new ProducerRecord<>(topic, partition, null, value)).get();
        }
      }
      producer.commitTransaction();
    }
    List<String> read = new ArrayList<>();
    try (KafkaConsumer<String, String> consumer =
        Clients.consumer(kafka.bootstrapServers(), GROUP)) {
      consumer.subscribe(topics);
      Until.met(() -> {
        consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
        return read.size() >= topics.size() * PARTITIONS;
      });
      consumer.commitSync(Until.LIMIT);
      assertThat(read).hasSize(topics.size() * PARTITIONS).containsOnly(value);
    }
  }
}
