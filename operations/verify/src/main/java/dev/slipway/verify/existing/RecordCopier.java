package dev.slipway.verify.existing;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.PrintableText;
import dev.slipway.verify.PartitionLeaders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Copies the last records of topics from one cluster to another.
 *
 * @param most the largest number of records of each topic
 */
record RecordCopier(ExistingClients source, ExistingClients target, int most) {
  private static final Duration POLL = Duration.ofMillis(200);

  long copy(List<String> topics) {
    try (Consumer<byte[], byte[]> consumer = source.consumer()) {
      List<List<TopicPartition>> partitions = partitions(consumer, topics);
      try (Producer<byte[], byte[]> producer = target.producer()) {
        long copied = 0;
        for (List<TopicPartition> ofTopic : partitions) {
          copied += copy(consumer, producer, ofTopic);
        }
        return copied;
      }
    } catch (KafkaException e) {
      throw source.failure("records can't be copied", e);
    }
  }

  private List<List<TopicPartition>> partitions(
      Consumer<byte[], byte[]> consumer, List<String> topics) {
    List<List<TopicPartition>> partitions = new ArrayList<>();
    try (Consumer<byte[], byte[]> ofTarget = target.consumer()) {
      for (String topic : new LinkedHashSet<>(topics)) {
        int count = consumer.partitionsFor(topic).size();
        int available = ofTarget.partitionsFor(topic).size();
        if (count == 0 || available < count) {
          throw new IllegalArgumentException(
              "topic %s: %s partitions in %s, and %s in its twin (expected: it exists, with at least as many in the twin)"
                  .formatted(PrintableText.of(topic), count, source.name(), available));
        }
        partitions.add(PartitionLeaders.of(topic, count).toList());
      }
    }
    return partitions;
  }

  private long copy(
      Consumer<byte[], byte[]> consumer,
      Producer<byte[], byte[]> producer,
      List<TopicPartition> partitions) {
    Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
    Map<TopicPartition, Long> starts = starts(consumer.beginningOffsets(partitions), ends, most);
    consumer.assign(partitions);
    starts.forEach(consumer::seek);
    AtomicReference<@Nullable Exception> refusal = new AtomicReference<>();
    long copied = 0;
    Deadline limit = Deadline.exact(source.limit());
    while (refusal.get() == null
        && ends.entrySet().stream()
            .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
      if (limit.passed()) {
        throw new TimeoutException(
            "no records of " + partitions.get(0).topic() + " within " + limit);
      }
      for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
        if (record.offset()
            < ends.getOrDefault(new TopicPartition(record.topic(), record.partition()), 0L)) {
          Future<RecordMetadata> unused =
              producer.send(
                  new ProducerRecord<>(
                      record.topic(),
                      record.partition(),
                      record.timestamp() < 0 ? null : record.timestamp(),
                      record.key(),
                      record.value(),
                      record.headers()),
                  (written, failure) -> refusal.compareAndSet(null, failure));
          copied++;
          limit = Deadline.exact(source.limit());
        }
      }
    }
    producer.flush();
    Exception refused = refusal.get();
    if (refused != null) {
      throw target.failure(
          "the twin does not accept all records of " + partitions.get(0).topic(), refused);
    }
    return copied;
  }

  /**
   * Returns the first offset to copy of each partition. Each gets an equal part, and small ones
   * leave theirs to the others.
   */
  static Map<TopicPartition, Long> starts(
      Map<TopicPartition, Long> firsts, Map<TopicPartition, Long> ends, int most) {
    ToLongFunction<TopicPartition> size =
        partition ->
            Math.max(0, ends.getOrDefault(partition, 0L) - firsts.getOrDefault(partition, 0L));
    Map<TopicPartition, Long> starts = new HashMap<>();
    long left = most;
    for (TopicPartition partition :
        ends.keySet().stream()
            .sorted(Comparator.comparingLong(size).thenComparing(TopicPartition::partition))
            .toList()) {
      long taken = Math.min(size.applyAsLong(partition), left / (ends.size() - starts.size()));
      starts.put(partition, ends.getOrDefault(partition, 0L) - taken);
      left -= taken;
    }
    return starts;
  }
}
