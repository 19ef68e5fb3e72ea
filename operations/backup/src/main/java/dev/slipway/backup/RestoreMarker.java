package dev.slipway.backup;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.BackupException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.record.TimestampType;

/**
 * The topic that exists during a restore. Its name has the id of the backup, and its records have
 * the settings that existing topics get back at the end.
 */
record RestoreMarker(
    String name,
    KafkaRequests kafka,
    Consumer<byte[], byte[]> consumer,
    BackupClientFactory clients) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(20);

  /** Returns the stored settings by topic. */
  Map<String, Map<String, String>> read() {
    Map<String, Map<String, String>> settings = new HashMap<>();
    List<TopicPartition> first = List.of(new TopicPartition(name, 0));
    PartitionReader reader =
        new PartitionReader(consumer, consumer.beginningOffsets(first), consumer.endOffsets(first));
    for (var next = reader.next(); !next.isEmpty(); next = reader.next()) {
      next.values().stream()
          .flatMap(List::stream)
          .filter(record -> record.key() != null)
          .forEach(record ->
              settings.put(
                  new String(record.key(), StandardCharsets.UTF_8), parse(record.value())));
    }
    return settings;
  }

  private Map<String, String> parse(byte[] json) {
    try {
      return JSON.readValue(json, new TypeReference<TreeMap<String, String>>() {});
    } catch (IOException e) {
      throw new BackupException(
          name
              + ", the topic in which Slipway marks an unfinished restore, has a record that no restore has written\n  fix: restore into a new cluster",
          e);
    }
  }

  /**
   * Stores the settings of topics, changes them, and returns when the brokers apply the change.
   *
   * <p>No request shows that. But a broker applies changes in order, and the timestamps of records
   * show when it applies a later one of this topic, which has a partition for each broker.
   */
  void change(Map<String, Map<String, String>> former, Runnable change) {
    Producer<byte[], byte[]> producer = clients.producer(0);
    try {
      awaitTimestamps(producer, TimestampType.CREATE_TIME);
      List<Future<RecordMetadata>> sent = new ArrayList<>();
      former.forEach((topic, settings) ->
          sent.add(
              send(
                  producer,
                  new ProducerRecord<>(
                      name,
                      0,
                      topic.getBytes(StandardCharsets.UTF_8),
                      JSON.valueToTree(settings).toString().getBytes(StandardCharsets.UTF_8)))));
      sent.forEach(this::await);
      change.run();
      awaitTimestamps(producer, TimestampType.LOG_APPEND_TIME);
    } finally {
      producer.close(Duration.ZERO);
    }
  }

  private void awaitTimestamps(Producer<byte[], byte[]> producer, TimestampType type) {
    Map<String, Optional<String>> setting =
        Map.of("message.timestamp.type", Optional.of(type.name));
    kafka
        .retry(
            UnknownTopicOrPartitionException.class,
            () -> new TopicWriter(kafka).configure(name, setting).get())
        .get("settings of " + name + " can't be changed");
    Deadline limit = Deadline.adaptive(LIMIT);
    long own = Instant.now().minus(LIMIT).toEpochMilli();
    for (PartitionInfo partition : producer.partitionsFor(name)) {
      ProducerRecord<byte[], byte[]> record =
          new ProducerRecord<>(name, partition.partition(), own, null, new byte[0]);
      if (!limit.until(
          CHECK_INTERVAL,
          () ->
              (await(send(producer, record)).timestamp() == own)
                  == (type == TimestampType.CREATE_TIME))) {
        throw new BackupException(
            "brokers don't apply the settings of topics within "
                + limit
                + "; restore again to continue");
      }
    }
  }

  private Future<RecordMetadata> send(
      Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record) {
    clients.requireLease();
    return producer.send(record);
  }

  private RecordMetadata await(Future<RecordMetadata> sent) {
    return Response.await(sent, Deadline.never()).get(name + " can't be written");
  }
}
