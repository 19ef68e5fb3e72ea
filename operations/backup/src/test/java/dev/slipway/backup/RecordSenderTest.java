package dev.slipway.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.problem.BackupException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecordSenderTest {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

  @Test
  void sendsOnlyMissingRecords() throws IOException {
    MockProducer<byte[], byte[]> producer = producer(true);
    assertThat(producer.send(new ProducerRecord<>("orders", 0, null, null))).isDone();

    RecordSender sender = sender(producer, existingRecords(1, null));
    sender.send(recordFile(3));
    sender.flush();

    assertThat(producer.history()).hasSize(3);
  }

  @Test
  void refusesTopicWithDifferentRecord() throws IOException {
    MockProducer<byte[], byte[]> producer = producer(true);
    RecordSender sender = sender(producer, existingRecords(2, new byte[] {1}));

    assertThatThrownBy(() -> sender.send(recordFile(3)))
        .isInstanceOf(BackupException.class)
        .hasMessageContaining("orders-0 has a different record at offset 1 than the backup");
    assertThat(producer.history()).isEmpty();
  }

  @Test
  void stopsAfterRejectedRecord() throws IOException {
    MockProducer<byte[], byte[]> producer = producer(false);
    RecordSender sender = sender(producer, RestoreProgress.none());
    sender.send(recordFile(2));

    producer.errorNext(new RecordTooLargeException("3 MB"));

    assertThat(producer.closed()).isTrue();
    assertThatThrownBy(() -> sender.send(recordFile(2)))
        .isInstanceOf(BackupException.class)
        .hasMessageContaining("the cluster does not accept all records: 3 MB");
  }

  @Test
  void detectsConcurrentWriter() throws IOException {
    MockProducer<byte[], byte[]> producer = producer(true);
    sender(producer, RestoreProgress.none()).send(recordFile(2));

    assertThatThrownBy(() -> sender(producer, RestoreProgress.none()).send(recordFile(2)))
        .isInstanceOf(BackupException.class)
        .hasMessageContaining("a restored record was written at offset 2 instead of 0");
  }

  private static MockProducer<byte[], byte[]> producer(boolean autoComplete) {
    return new MockProducer<>(autoComplete, new ByteArraySerializer(), new ByteArraySerializer());
  }

  private static RestoreProgress existingRecords(long records, byte @Nullable [] last) {
    RestoreProgress progress = new RestoreProgress(Map.of(ORDERS, 0L), Map.of(ORDERS, records));
    progress.setLast(ORDERS, new ConsumerRecord<>("orders", 0, records - 1, null, last));
    return progress;
  }

  private static RecordSender sender(
      MockProducer<byte[], byte[]> producer, RestoreProgress progress) {
    return new RecordSender(
        producer,
        () -> {},
        progress,
        new OffsetTranslator(List.of()),
        new ProgressReporter(message -> {}, 2, () -> 0));
  }

  private static RecordFileReader recordFile(int records) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RecordFileWriter writer = new RecordFileWriter(bytes);
    writer.write(
        ORDERS,
        LongStream.range(0, records)
            .mapToObj(offset -> new ConsumerRecord<byte[], byte[]>("orders", 0, offset, null, null))
            .toList());
    writer.finish();
    return new RecordFileReader(new ByteArrayInputStream(bytes.toByteArray()));
  }
}
