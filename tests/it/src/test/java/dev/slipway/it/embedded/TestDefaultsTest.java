package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.Until;
import dev.slipway.testkit.TestClient;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that rules and defaults for production don't hinder the tests of a temporary cluster. */
@Tag("thorough")
class TestDefaultsTest {
  @Test
  void deletesOldRecordsOnRequestAndProvokesErrors() throws Exception {
    ClusterSpec spec =
        cluster("defaults")
            .kraft(1)
            .kafka(kafka ->
                kafka
                    .brokers(3)
                    .setting("log.initial.task.delay.ms", "0")
                    .setting("log.retention.check.interval.ms", "100")
                    .setting("default.replication.factor", "4")
                    .setting("offsets.topic.replication.factor", "4")
                    .setting("zookeeper.session.timeout.ms", "9000")
                    .setting("inter.broker.protocol.version", "3.9")
                    .topic("__transaction_state")
                    .topic("kept", topic -> topic.setting("retention.ms", "-1"))
                    .topic("expiring")
                    .topic("strict", topic -> topic.setting("min.insync.replicas", "3")))
            .build();
    try (EmbeddedDeployment kafka = EmbeddedTarget.create().deploy(spec);
        TestClient client = TestClient.of(kafka)) {
      kafka.verify().orThrow();
      kafka.broker(1).stop();
      kafka.broker(2).stop();
      String bootstrap = kafka.bootstrapServers().split(",", -1)[0];
      try (KafkaProducer<String, String> producer = Clients.producer(bootstrap, Map.of())) {
        producer.send(new ProducerRecord<>("kept", 0, 1_000L, "key", "old")).get();
        // Between two deletions, the broker has checked all its logs.
        for (int round = 0; round < 3; round++) {
          long offset =
              producer
                  .send(new ProducerRecord<>("expiring", 0, 1_000L, "key", "old"))
                  .get()
                  .offset();
          Until.met(() -> firstOffset(client, "expiring") > offset);
        }
      }
      assertThat(firstOffset(client, "kept")).isZero();
      try (KafkaProducer<String, String> producer =
          Clients.producer(bootstrap, Map.of("retries", 0, "enable.idempotence", false))) {
        assertThatThrownBy(() -> producer.send(new ProducerRecord<>("strict", "tea")).get())
            .hasCauseInstanceOf(NotEnoughReplicasException.class);
      }
    }
  }

  private static long firstOffset(TestClient client, String topic) throws Exception {
    TopicPartition partition = new TopicPartition(topic, 0);
    return client
        .admin()
        .listOffsets(Map.of(partition, OffsetSpec.earliest()))
        .partitionResult(partition)
        .get()
        .offset();
  }
}
