package dev.slipway.it.simulation;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetResetStrategy;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;

/** A consumer without a group for the model. A poll returns all remaining records. */
final class ModelConsumer extends MockConsumer<byte[], byte[]> {
  private final ModelClients clients;

  ModelConsumer(ModelClients clients) {
    super(OffsetResetStrategy.NONE);
    this.clients = clients;
  }

  @Override
  public synchronized ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
    return clients.read("fetch", this::fetch);
  }

  private ConsumerRecords<byte[], byte[]> fetch() {
    Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> fetched = new HashMap<>();
    for (TopicPartition key : assignment()) {
      if (paused().contains(key)) {
        continue;
      }
      TopicModel.Partition partition = ModelClients.withLeader(clients.kafka(), key);
      long position = position(key);
      fetched.put(
          key,
          partition.records().stream()
              .filter(record -> record.offset() >= position)
              .map(record -> convert(key, record))
              .toList());
      seek(key, partition.nextOffset);
    }
    fetched.values().removeIf(List::isEmpty);
    return new ConsumerRecords<>(fetched);
  }

  private static ConsumerRecord<byte[], byte[]> convert(TopicPartition key, StoredRecord record) {
    return new ConsumerRecord<>(
        key.topic(),
        key.partition(),
        record.offset(),
        record.timestamp(),
        TimestampType.CREATE_TIME,
        record.key().length(),
        record.bytes(),
        ModelClients.bytes(record.key()),
        ModelClients.bytes(record.value()),
        new RecordHeaders(),
        Optional.empty());
  }

  @Override
  public synchronized Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> keys) {
    return offsets(keys, ModelClients::firstOffset);
  }

  @Override
  public synchronized Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> keys) {
    return offsets(keys, partition -> partition.nextOffset);
  }

  private Map<TopicPartition, Long> offsets(
      Collection<TopicPartition> keys, ToLongFunction<TopicModel.Partition> offset) {
    return clients.read(
        "listOffsets",
        () ->
            keys.stream()
                .collect(
                    Collectors.toMap(
                        key -> key,
                        key -> offset.applyAsLong(ModelClients.withLeader(clients.kafka(), key)))));
  }

  @Override
  public synchronized Map<String, List<PartitionInfo>> listTopics() {
    return clients.read(
        "metadata",
        () ->
            clients.kafka().topics.keySet().stream()
                .collect(Collectors.toMap(name -> name, clients::partitions)));
  }
}
