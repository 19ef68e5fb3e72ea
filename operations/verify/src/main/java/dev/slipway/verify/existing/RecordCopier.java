package dev.slipway.verify.existing;

import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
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
 * @param maxRecords the largest number of records of each topic
 */
record RecordCopier(ExistingClients source, ExistingClients target, int maxRecords) {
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
              "topic %s: %s partitions in %s, and %s in its twin. Records are copied only if the topic exists, and has at least as many partitions in the twin."
                  .formatted(PrintableText.of(topic), count, source.name(), available));
        }
        partitions.add(TopicReader.partitions(topic, count));
      }
    }
    return partitions;
  }

  private long copy(
      Consumer<byte[], byte[]> consumer,
      Producer<byte[], byte[]> producer,
      List<TopicPartition> partitions) {
    Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
    AtomicReference<@Nullable Exception> refusal = new AtomicReference<>();
    AtomicLong copied = new AtomicLong();
    read(
        consumer,
        starts(consumer, ends),
        ends,
        record -> {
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
          copied.incrementAndGet();
          return refusal.get() == null;
        });
    producer.flush();
    Exception refused = refusal.get();
    if (refused != null) {
      throw target.failure(
          "the twin does not accept all records of " + partitions.get(0).topic(), refused);
    }
    return copied.get();
  }

  /** Passes the records between offsets to a reader, until that returns false. */
  private void read(
      Consumer<byte[], byte[]> consumer,
      Map<TopicPartition, Long> starts,
      Map<TopicPartition, Long> ends,
      Predicate<ConsumerRecord<byte[], byte[]>> reader) {
    Set<TopicPartition> open = new HashSet<>(starts.keySet());
    consumer.assign(open);
    starts.forEach(consumer::seek);
    Deadline limit = Deadline.exact(source.limit());
    while (true) {
      if (open.removeIf(
          partition -> consumer.position(partition) >= ends.getOrDefault(partition, 0L))) {
        consumer.assign(open);
      }
      if (open.isEmpty()) {
        return;
      }
      if (limit.passed()) {
        throw new TimeoutException(
            "no records received from topic "
                + open.iterator().next().topic()
                + " within "
                + limit);
      }
      for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
        limit.restart();
        if (record.offset() < ends.getOrDefault(partition(record), 0L) && !reader.test(record)) {
          return;
        }
      }
    }
  }

  private static TopicPartition partition(ConsumerRecord<?, ?> record) {
    return new TopicPartition(record.topic(), record.partition());
  }

  /**
   * Returns the first offset to copy of each partition. Compaction and transactions leave offsets
   * without records, so the range at the end of a partition doubles until it has enough records.
   */
  private Map<TopicPartition, Long> starts(
      Consumer<byte[], byte[]> consumer, Map<TopicPartition, Long> ends) {
    Map<TopicPartition, Long> firsts = consumer.beginningOffsets(ends.keySet());
    Map<TopicPartition, Long> searched = new HashMap<>(ends);
    Map<TopicPartition, NavigableSet<Long>> found = new HashMap<>();
    Function<TopicPartition, NavigableSet<Long>> offsets =
        partition -> found.computeIfAbsent(partition, first -> new TreeSet<>());
    ToLongFunction<TopicPartition> unsearched =
        partition ->
            Math.max(0, searched.getOrDefault(partition, 0L) - firsts.getOrDefault(partition, 0L));
    while (true) {
      Map<TopicPartition, Long> earlier = new HashMap<>();
      Map<TopicPartition, Long> starts = new HashMap<>();
      shares(
              ends.keySet(),
              partition -> offsets.apply(partition).size() + unsearched.applyAsLong(partition),
              maxRecords)
          .forEach((partition, share) -> {
            long from = searched.getOrDefault(partition, 0L);
            long missing = share - offsets.apply(partition).size();
            if (missing > 0) {
              earlier.put(
                  partition,
                  from
                      - Math.min(
                          unsearched.applyAsLong(partition),
                          Math.max(missing, ends.getOrDefault(partition, 0L) - from)));
            } else {
              offsets.apply(partition).stream()
                  .skip(-missing)
                  .findFirst()
                  .ifPresent(offset -> starts.put(partition, offset));
            }
          });
      if (earlier.isEmpty()) {
        return starts;
      }
      read(
          consumer,
          earlier,
          searched,
          record -> {
            NavigableSet<Long> last = offsets.apply(partition(record));
            last.add(record.offset());
            if (last.size() > maxRecords) {
              last.pollFirst();
            }
            return true;
          });
      searched.putAll(earlier);
    }
  }

  /** Divides a number of records equally. Small partitions leave their part to the others. */
  private static Map<TopicPartition, Long> shares(
      Set<TopicPartition> partitions, ToLongFunction<TopicPartition> size, int maxRecords) {
    Map<TopicPartition, Long> shares = new HashMap<>();
    long left = maxRecords;
    for (TopicPartition partition :
        partitions.stream()
            .sorted(Comparator.comparingLong(size).thenComparingInt(TopicPartition::partition))
            .toList()) {
      long taken =
          Math.min(size.applyAsLong(partition), left / (partitions.size() - shares.size()));
      shares.put(partition, taken);
      left -= taken;
    }
    return shares;
  }
}
