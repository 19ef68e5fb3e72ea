package consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.slipway.core.target.Deployment;
import dev.slipway.junit5.ClientSettings;
import dev.slipway.junit5.SlipwayCluster;
import dev.slipway.junit5.internal.report.RecordSummary;
import dev.slipway.testkit.TestClient;
import dev.slipway.testkit.TestTopic;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Properties;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the waits and the report of a failure with each type of group. */
@SlipwayCluster(
    kafkaVersion = "4.3.1",
    brokerSettings = {
      "group.share.heartbeat.interval.ms=500",
      "group.streams.heartbeat.interval.ms=500",
      "group.streams.initial.rebalance.delay.ms=0"
    })
class WaitsTest {
  private static final Duration POLL = Duration.ofMillis(100);

  @Test
  void awaitsConsumerProtocol(
      Deployment kafka,
      TestClient client,
      TestTopic<String, String> topic,
      @ClientSettings({"group.protocol=consumer", "group.id=shop", "enable.auto.commit=false"})
          Consumer<String, String> consumer) {
    topic.send("tea");
    assertLag(client, "shop", topic, "the group was not found");
    consumer.subscribe(List.of(topic.name()));
    soon().until(() -> !consumer.poll(POLL).isEmpty());

    client.awaitAssignment("shop", topic.name());
    assertThat(lagging(kafka)).contains("shop (consumer group, 1 member): 1 record behind in " + topic);
    consumer.commitSync();
    client.awaitNoLag("shop", topic.name());
  }

  @Test
  void awaitsShareGroup(
      Deployment kafka,
      TestClient client,
      TestTopic<String, String> topic,
      @ClientSettings("transactional.id=till") Producer<String, String> producer)
      throws Exception {
    AlterConfigOp earliest =
        new AlterConfigOp(
            new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
    client
        .admin()
        .incrementalAlterConfigs(
            Map.of(new ConfigResource(ConfigResource.Type.GROUP, "workers"), List.of(earliest)))
        .all()
        .get();
    Map<String, Object> settings = kafka.clientSettings();
    settings.putAll(Map.of("group.id", "workers", "share.acknowledgement.mode", "explicit"));
    try (var worker =
        new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      worker.subscribe(List.of(topic.name()));
      topic.send("job");
      acknowledge(worker, AcknowledgeType.RELEASE);
      client.awaitAssignment("workers", topic.name());
      assertLag(client, "workers", topic, "has a lag of 1");
      assertThat(lagging(kafka)).contains("workers (share group, 1 member): 1 record behind in " + topic);

      acknowledge(worker, AcknowledgeType.ACCEPT);
      client.awaitNoLag("workers", topic.name());
      assertThat(lagging(kafka)).noneMatch(line -> line.startsWith("workers"));

      // The marker follows the acknowledgement.
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(topic.name(), "job")).get();
      acknowledge(worker, AcknowledgeType.REJECT);
      producer.commitTransaction();
      topic.await(2);
      soon()
          .untilAsserted(
              () -> {
                worker.poll(POLL);
                client.within(Duration.ofSeconds(1)).awaitNoLag("workers", topic.name());
              });
    }
    topic.send("deleted");
    assertLag(client, "workers", topic, "has a lag of");
    topic.clear();
    client.awaitNoLag("workers", topic.name());
  }

  @Test
  void awaitsStreamsGroup(
      Deployment kafka,
      TestClient client,
      TestTopic<String, String> in,
      TestTopic<String, String> out,
      @TempDir Path state) {
    StreamsBuilder builder = new StreamsBuilder();
    builder.stream(in.name(), Consumed.with(Serdes.String(), Serdes.String()))
        .repartition(Repartitioned.with(Serdes.String(), Serdes.String()).withName("keys"))
        .to(out.name());
    Properties settings = kafka.clientProperties();
    settings.putAll(
        Map.of(
            "application.id",
            "copy",
            "group.protocol",
            "streams",
            "state.dir",
            state.toString(),
            "processing.guarantee",
            "exactly_once_v2"));
    try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
      streams.start();
      client.awaitAssignment("copy", in.name());
      client.awaitAssignment("copy", "copy-keys-repartition");
      client.awaitNoLag("copy", in.name());
      assertThatThrownBy(() -> client.within(POLL).awaitAssignment("copy", out.name()))
          .isInstanceOf(AssertionError.class);
      in.send("key", "tea");
      client.awaitNoLag("copy", in.name());
      out.awaitExactly(1);
    }
    in.send("key", "milk");
    assertLag(client, "copy", in, "has an unread record at offset 1");
    assertThat(lagging(kafka)).anyMatch(line -> line.startsWith("copy (streams group"));
  }

  private static void acknowledge(KafkaShareConsumer<String, String> worker, AcknowledgeType type) {
    ConsumerRecords<String, String> records =
        soon().until(() -> worker.poll(POLL), polled -> !polled.isEmpty());
    records.forEach(record -> worker.acknowledge(record, type));
    worker.commitSync();
  }

  private static void assertLag(
      TestClient client, String group, TestTopic<?, ?> topic, String reason) {
    soon()
        .untilAsserted(
            () ->
                assertThatThrownBy(
                        () -> client.within(Duration.ofSeconds(1)).awaitNoLag(group, topic.name()))
                    .hasMessageContaining(reason));
  }

  private static List<String> lagging(Deployment kafka) {
    return RecordSummary.of(kafka, Instant.now(), "", Set.of(), false).groups();
  }

  private static ConditionFactory soon() {
    return await().pollInSameThread().atMost(Duration.ofMinutes(2));
  }
}
