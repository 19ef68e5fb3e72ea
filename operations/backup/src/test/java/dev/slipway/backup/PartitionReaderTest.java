package dev.slipway.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.consumer.OffsetResetStrategy;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Tests a backup that continues after days, when records or topics have been deleted meanwhile. */
class PartitionReaderTest {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

  private final MockConsumer<byte[], byte[]> consumer =
      new MockConsumer<>(OffsetResetStrategy.NONE);

  private PartitionReader reader(long from, long to) {
    return new PartitionReader(consumer, Map.of(ORDERS, from), Map.of(ORDERS, to));
  }

  @Test
  void reportsRecordsDeletedBeforeReading() {
    PartitionReader reader = reader(3, 7);
    consumer.updateBeginningOffsets(Map.of(ORDERS, 5L));
    consumer.updateEndOffsets(Map.of(ORDERS, 7L));
    consumer.schedulePollTask(
        () -> consumer.setPollException(new OffsetOutOfRangeException(Map.of(ORDERS, 3L))));
    consumer.schedulePollTask(() -> {
      for (long offset : new long[] {5, 6}) {
        consumer.addRecord(new ConsumerRecord<>("orders", 0, offset, null, new byte[1]));
      }
    });

    assertThat(reader.next().get(ORDERS)).hasSize(2);

    assertThat(reader.next()).isEmpty();
    assertThat(reader.notes())
        .containsExactly(
            "orders-0: the records from offset 3 to 4 were deleted before they were read");
  }

  @Test
  void skipsRecreatedTopic() {
    PartitionReader reader = reader(3, 7);
    consumer.updateBeginningOffsets(Map.of(ORDERS, 0L));
    consumer.schedulePollTask(
        () -> consumer.setPollException(new OffsetOutOfRangeException(Map.of(ORDERS, 3L))));

    assertThat(reader.next()).isEmpty();

    assertThat(reader.notes()).containsExactly(lostRecordsNote(3));
  }

  /**
   * Tests a topic that was created again or has lost records. It may have more records than were
   * read before, so brokers don't report an invalid offset.
   */
  @Test
  void doesNotWaitForLostRecords() {
    PartitionReader reader = reader(3, 7);
    consumer.updatePartitions("orders", List.of(new PartitionInfo("orders", 0, null, null, null)));
    consumer.updateEndOffsets(Map.of(ORDERS, 3L));

    assertThat(reader.next()).isEmpty();

    assertThat(reader.notes()).containsExactly(lostRecordsNote(3));
  }

  private static String lostRecordsNote(int from) {
    return "orders-0: the records from offset "
        + from
        + " to 6 don't exist any more: the topic was created again, or has lost them";
  }
}
