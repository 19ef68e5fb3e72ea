package dev.slipway.it.simulation;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A producer with {@code acks=all} for the model. Each record is one write, without retries. */
final class ModelProducer extends MockProducer<byte[], byte[]> {
  private final ModelClients clients;

  ModelProducer(ModelClients clients) {
    this.clients = clients;
  }

  @Override
  public synchronized Future<RecordMetadata> send(
      ProducerRecord<byte[], byte[]> record, @Nullable Callback callback) {
    if (closed()) {
      throw new IllegalStateException("the producer is closed");
    }
    Object result =
        clients
            .connection()
            .send(
                "produce",
                List.of(new Write("produce", "topic", record.topic(), "records")),
                outcome -> respond(record, outcome));
    if (result instanceof ApiException error) {
      if (callback != null) {
        callback.onCompletion(null, error);
      }
      return CompletableFuture.failedFuture(error);
    }
    if (callback != null) {
      callback.onCompletion((RecordMetadata) result, null);
    }
    return CompletableFuture.completedFuture((RecordMetadata) result);
  }

  /** Returns the metadata of the written record, or the error. */
  private Object respond(ProducerRecord<byte[], byte[]> record, ModelAdmin.Outcome outcome) {
    if (outcome == ModelAdmin.Outcome.LOST_REQUEST) {
      return new TimeoutException("no response");
    }
    try {
      RecordMetadata written = append(record);
      return outcome == ModelAdmin.Outcome.RESPONSE ? written : new TimeoutException("no response");
    } catch (ApiException e) {
      return e;
    }
  }

  private RecordMetadata append(ProducerRecord<byte[], byte[]> record) {
    KafkaModel kafka = clients.kafka();
    TopicPartition key = new TopicPartition(record.topic(), record.partition());
    TopicModel.Partition partition = ModelClients.withLeader(kafka, key);
    Map<String, String> settings =
        kafka.settings(Objects.requireNonNull(kafka.topics.get(key.topic())));
    if (partition.inSync.size()
        < Integer.parseInt(settings.getOrDefault(KafkaModel.MINIMUM, "1"))) {
      throw new NotEnoughReplicasException(key.toString());
    }
    long timestamp =
        record.timestamp() == null || "LogAppendTime".equals(settings.get("message.timestamp.type"))
            ? Instant.now().toEpochMilli()
            : record.timestamp();
    StoredRecord stored =
        partition.append(
            timestamp, ModelClients.text(record.key()), ModelClients.text(record.value()));
    return new RecordMetadata(key, stored.offset(), 0, timestamp, 0, 0);
  }

  @Override
  public List<PartitionInfo> partitionsFor(String topic) {
    return clients.read("metadata", () -> clients.partitions(topic));
  }
}
