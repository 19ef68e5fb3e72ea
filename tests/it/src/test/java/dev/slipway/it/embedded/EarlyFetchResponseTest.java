package dev.slipway.it.embedded;

import static org.apache.kafka.common.requests.FetchRequest.CONSUMER_REPLICA_ID;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.Until;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which fetch requests get an early response. A request that still waits shows it by its
 * response, which has a record that was written later.
 */
class EarlyFetchResponseTest {
  private static final String TOPIC = "orders";
  private static final Duration ENDLESS = Duration.ofHours(1);

  /** Fails if the internals of a bundled version no longer fit. */
  @ParameterizedTest
  @CsvSource({"3.9.2, ZOOKEEPER", "3.9.2, BROKERS", "4.3.1, BROKERS"})
  void respondsEarlyOnlyToIdleConsumerWithRequestBehind(String version, MetadataMode mode)
      throws Exception {
    try (Deployment kafka = fixture(spec(version, mode, 2), Map.of())) {
      TopicPartitionInfo partition = partition(kafka);
      Node leader = partition.leader();
      int follower = partition.replicas().get(1 - partition.replicas().indexOf(leader)).id();
      try (PipelinedConnection alone = new PipelinedConnection(leader);
          PipelinedConnection forMoreBytes = new PipelinedConnection(leader);
          PipelinedConnection replica = new PipelinedConnection(leader);
          PipelinedConnection shared = new PipelinedConnection(leader);
          PipelinedConnection consumer = new PipelinedConnection(leader)) {
        alone.sendFetch(TOPIC, CONSUMER_REPLICA_ID, 1, ENDLESS);
        forMoreBytes.sendFetch(TOPIC, CONSUMER_REPLICA_ID, 2, ENDLESS);
        forMoreBytes.sendApiVersions();
        replica.sendFetch(TOPIC, follower, 1, ENDLESS);
        replica.sendApiVersions();
        for (int i = 0; i < 3; i++) {
          shared.sendFetch(TOPIC, CONSUMER_REPLICA_ID, 1, ENDLESS);
        }
        assertThat(shared.receivesRecords()).isFalse();

        for (int i = 0; i < 50; i++) {
          consumer.sendFetch(TOPIC, CONSUMER_REPLICA_ID, 1, ENDLESS);
          consumer.sendApiVersions();
          assertThat(consumer.receivesRecords()).isFalse();
          consumer.receive();
        }
        Clients.write(kafka.bootstrapServers(), TOPIC, "tea");

        assertThat(alone.receivesRecords()).as("without a request behind it").isTrue();
        assertThat(forMoreBytes.receivesRecords()).as("with fetch.min.bytes of 2").isTrue();
        assertThat(replica.receivesRecords()).as("of a replica").isTrue();
        assertThat(shared.receivesRecords()).as("the second of pipelined fetches").isTrue();
      }
    }
  }

  @Test
  @Tag("thorough")
  void respondsEarlyOverTlsAndAfterRestart() {
    ClusterSpec spec =
        MetadataMode.ZOOKEEPER
            .begin("early", 1)
            .kafka(brokers -> brokers.brokers(1).topic(TOPIC))
            .secured(security -> security.user("reader", user -> user.produce(TOPIC)))
            .build();
    try (Deployment kafka = fixture(spec, Map.of())) {
      kafka.broker(0).restart();
      Map<String, Object> settings = new HashMap<>(kafka.clientSettings());
      settings.put("fetch.max.wait.ms", (int) ENDLESS.toMillis());
      settings.put("request.timeout.ms", 2 * (int) ENDLESS.toMillis());
      List<TopicPartition> partitions = List.of(new TopicPartition(TOPIC, 0));
      try (KafkaConsumer<String, String> consumer =
          new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
        consumer.assign(partitions);
        consumer.seek(partitions.get(0), 0);
        for (int i = 0; i < 10; i++) {
          assertThat(consumer.poll(Duration.ofMillis(20))).isEmpty();
          assertThat(consumer.endOffsets(partitions, Until.LIMIT)).containsValue(0L);
        }
      }
    }
  }

  @ParameterizedTest
  @Tag("thorough")
  @CsvSource({"3.9.2, ZOOKEEPER", "4.3.1, BROKERS"})
  void endsWithBroker(String version, MetadataMode mode) throws Exception {
    String watcher = "dev.slipway.node.internal.fetch.ConnectionWatcher";
    try (EmbeddedDeployment kafka =
        (EmbeddedDeployment)
            fixture(spec(version, mode, 3), Map.of("slipway.warm-start", "false"))) {
      ProcessHandle jvm = ChildHeap.process(kafka);
      assertThat(ChildHeap.of(jvm).instances(watcher)).isEqualTo(3);

      for (int i = 0; i < 3; i++) {
        kafka.broker(1).restart();
      }

      ChildHeap heap = ChildHeap.of(jvm);
      assertThat(heap.instances(watcher)).isEqualTo(heap.brokers()).isLessThan(6);
    }
  }

  @Test
  @Tag("thorough")
  void waitsIfTurnedOff() throws Exception {
    assertWaits(
        fixture(
            spec("3.9.2", MetadataMode.ZOOKEEPER, 1),
            Map.of("slipway.early-fetch-response", "false")));
  }

  @Test
  @Tag("thorough")
  void waitsOutsideOfFixtures() throws Exception {
    assertWaits(EmbeddedTarget.create().deploy(spec("3.9.2", MetadataMode.ZOOKEEPER, 1)));
  }

  @Test
  @Tag("thorough")
  void waitsWithServersFromFolder() throws Exception {
    assertWaits(
        fixture(
            spec("3.8.1", MetadataMode.ZOOKEEPER, 1),
            Map.of(
                "slipway.servers", KafkaFolders.of("3.8.1").toString(), "slipway.archive", "off")));
  }

  private static void assertWaits(Deployment cluster) throws Exception {
    try (Deployment kafka = cluster;
        PipelinedConnection consumer = new PipelinedConnection(partition(kafka).leader());
        PipelinedConnection later = new PipelinedConnection(partition(kafka).leader())) {
      consumer.sendFetch(TOPIC, CONSUMER_REPLICA_ID, 1, ENDLESS);
      consumer.sendApiVersions();
      later.sendFetch(TOPIC, CONSUMER_REPLICA_ID, 1, Duration.ofMillis(200));
      assertThat(later.receivesRecords()).isFalse();

      Clients.write(kafka.bootstrapServers(), TOPIC, "tea");

      assertThat(consumer.receivesRecords()).isTrue();
    }
  }

  private static ClusterSpec spec(String version, MetadataMode mode, int count) {
    return mode.begin("early", 1)
        .kafka(brokers ->
            brokers
                .brokers(count)
                .version(version)
                .topic(TOPIC, topic -> topic.partitions(1).replicas(count)))
        .build();
  }

  /** Deploys a cluster as fixtures do. */
  private static Deployment fixture(ClusterSpec spec, Map<String, String> settings) {
    return new FixtureRun(settings).deploy(spec, false);
  }

  private static TopicPartitionInfo partition(Deployment kafka) throws Exception {
    try (Admin admin = Clients.admin(kafka.bootstrapServers())) {
      return admin
          .describeTopics(List.of(TOPIC))
          .allTopicNames()
          .get()
          .values()
          .iterator()
          .next()
          .partitions()
          .get(0);
    }
  }
}
