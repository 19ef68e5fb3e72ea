package dev.slipway.junit5.change;

import static dev.slipway.junit5.change.During.during;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.target.Deployment;
import dev.slipway.junit5.BreaksCluster;
import dev.slipway.junit5.SlipwayCluster;
import dev.slipway.junit5.Topic;
import dev.slipway.junit5.Until;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@SlipwayCluster(brokers = 3)
@Tag("thorough")
class LedgerTest {
  private final Deployment kafka;
  private final Admin admin;

  LedgerTest(Deployment kafka, Admin admin) {
    this.kafka = kafka;
    this.admin = admin;
  }

  @Test
  @BreaksCluster
  void findsAllRecordsAfterBrokerRestarts(Producer<String, String> producer, Topic topic)
      throws Exception {
    AtomicInteger orders = new AtomicInteger();
    try (Ledger ledger = Ledger.open(kafka)) {
      ledger.awaitMore(10);

      during(
              () -> {
                for (int id = 0; id < 3; id++) {
                  kafka.broker(id).stop();
                  ledger.awaitMore(10);
                  kafka.broker(id).start();
                }
                return kafka;
              })
          .repeat(
              () -> {
                producer.send(new ProducerRecord<>(topic.name(), "an order")).get();
                orders.incrementAndGet();
              });

      ledger.check();
      assertThat(ledger.size()).isGreaterThan(40);
    }
    assertThat(orders).hasValueGreaterThan(1);
  }

  @Test
  void reportsLostRecords() throws Exception {
    try (Ledger ledger = Ledger.open(kafka)) {
      ledger.awaitMore(100);
      TopicPartition first = new TopicPartition(topicOf(ledger), 0);
      Until.met(
          () ->
              admin
                      .listOffsets(Map.of(first, OffsetSpec.latest()))
                      .partitionResult(first)
                      .get()
                      .offset()
                  > 0);
      admin.deleteRecords(Map.of(first, RecordsToDelete.beforeOffset(1))).all().get();

      assertThatThrownBy(ledger::check)
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining("(expected: all records, in order)\n  - lost: {0}");
    }
  }

  @Test
  void reportsRecordsOutOfOrder(Producer<Integer, Integer> producer) throws Exception {
    try (Ledger ledger = Ledger.open(kafka)) {
      ledger.awaitMore(20);
      producer.send(new ProducerRecord<>(topicOf(ledger), 0, null, 0)).get();

      assertThatThrownBy(ledger::check)
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining("  - 0 comes after ");
    }
  }

  /** Returns the topic of a ledger, which is part of the ledger's text. */
  private String topicOf(Ledger ledger) throws Exception {
    return admin.listTopics().names().get().stream()
        .filter(ledger.toString()::contains)
        .collect(Collectors.joining());
  }
}
