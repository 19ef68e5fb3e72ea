package dev.slipway.backup;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.BackupException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** Reads many partitions in parallel, each from a start offset to an end offset. */
final class PartitionReader {
  private static final Duration POLL = Duration.ofMillis(200);

  /** The time without records after which the reader checks whether records were deleted. */
  private static final Duration QUIET = Duration.ofSeconds(1);

  /**
   * The time after which a missing topic counts as deleted. A broker that has just started returns
   * no topics at first.
   */
  private static final Duration GONE = Duration.ofSeconds(10);

  private static final int REMAINING_TO_PAUSED = 4;

  /** The longest time without records or progress. */
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Consumer<byte[], byte[]> consumer;

  /** The end offsets of the partitions that are not completely read. */
  private final Map<TopicPartition, Long> ends = new HashMap<>();

  private final Set<String> notes = new TreeSet<>();

  /** The missing topics, each with the time at which it counts as deleted. */
  private final Map<String, Deadline> missing = new HashMap<>();

  /** The positions whose records are deleted. The consumer reports each only once. */
  private final Map<TopicPartition, Long> outOfRange = new HashMap<>();

  private final Map<TopicPartition, Long> finished = new HashMap<>();
  private int paused;

  PartitionReader(
      Consumer<byte[], byte[]> consumer,
      Map<TopicPartition, Long> from,
      Map<TopicPartition, Long> to) {
    this.consumer = consumer;
    to.forEach((partition, end) -> {
      if (from.getOrDefault(partition, 0L) < end) {
        ends.put(partition, end);
      }
    });
    consumer.assign(ends.keySet());
    ends.keySet().forEach(partition -> consumer.seek(partition, from.getOrDefault(partition, 0L)));
  }

  /** Creates a reader of other partitions that replaces this one. */
  PartitionReader of(Map<TopicPartition, Long> from, Map<TopicPartition, Long> to) {
    return new PartitionReader(consumer, from, to);
  }

  /** Returns the current end offsets. All partitions must exist. */
  Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
    return consumer.endOffsets(partitions);
  }

  /**
   * Returns the partitions that were completely read since the last call, with their end offsets.
   */
  Map<TopicPartition, Long> finished() {
    Map<TopicPartition, Long> since = Map.copyOf(finished);
    finished.clear();
    return since;
  }

  /** Returns notes on records that were deleted or lost before they were read. */
  List<String> notes() {
    return List.copyOf(notes);
  }

  /** Returns the number of offsets that are still to be read. */
  long left() {
    long left = 0;
    for (Map.Entry<TopicPartition, Long> end : ends.entrySet()) {
      left += Math.max(0, end.getValue() - position(end.getKey()).orElse(0));
    }
    return left;
  }

  /**
   * Returns the position in a partition. It is empty while the consumer checks whether a new leader
   * has the same records.
   */
  private OptionalLong position(TopicPartition partition) {
    try {
      return OptionalLong.of(consumer.position(partition, Duration.ZERO));
    } catch (TimeoutException notKnownNow) {
      return OptionalLong.empty();
    } catch (OffsetOutOfRangeException leaderHasOthers) {
      outOfRange.putAll(leaderHasOthers.offsetOutOfRangePartitions());
      return OptionalLong.empty();
    }
  }

  /**
   * Returns the next records by partition and in their order, or an empty map when everything is
   * read.
   *
   * @throws BackupException if there is no progress for a minute, or a request fails
   */
  Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> next() {
    // The brokers that returned records also have the topics.
    missing.clear();
    try {
      Deadline deadline = Deadline.adaptive(TIMEOUT);
      Deadline quiet = Deadline.exact(QUIET);
      long left = Long.MAX_VALUE;
      while (!ends.isEmpty()) {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> found = poll();
        if (!found.isEmpty()) {
          return found;
        }
        long now = left();
        if (now < left) {
          // Uncommitted records are skipped, which is progress too.
          deadline.restart();
          quiet.restart();
        }
        left = now;
        if (deadline.passed()) {
          throw new BackupException(
              "no records received from " + ends.keySet() + " within " + deadline);
        }
        if (quiet.passed()) {
          quiet.restart();
          checkDeletedRecords();
        }
      }
      return Map.of();
    } catch (KafkaException e) {
      throw new BackupException("records can't be read: " + e.getMessage(), e);
    }
  }

  private Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> poll() {
    Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> found = new LinkedHashMap<>();
    try {
      ConsumerRecords<byte[], byte[]> polled = consumer.poll(POLL);
      for (TopicPartition partition : polled.partitions()) {
        long end = ends.getOrDefault(partition, 0L);
        List<ConsumerRecord<byte[], byte[]>> records =
            polled.records(partition).stream().filter(record -> record.offset() < end).toList();
        if (!records.isEmpty()) {
          found.put(partition, records);
        }
      }
      // The position also moves without records, past transaction markers.
      stopReadingFinished(polled.isEmpty() ? ends.keySet() : polled.partitions());
    } catch (OffsetOutOfRangeException deletedMeanwhile) {
      outOfRange.putAll(deletedMeanwhile.offsetOutOfRangePartitions());
    }
    Map.copyOf(outOfRange).forEach(this::continueAtFirstOffset);
    outOfRange.clear();
    return found;
  }

  /**
   * Continues at the first existing offset, after records were deleted by the topic's retention or
   * on request.
   */
  private void continueAtFirstOffset(TopicPartition partition, long wanted) {
    if (!ends.containsKey(partition)) {
      return;
    }
    long first = consumer.beginningOffsets(List.of(partition)).getOrDefault(partition, 0L);
    long end = ends.getOrDefault(partition, first);
    if (first <= wanted) {
      noteLost(partition, wanted, end);
      stopReading(List.of(partition));
      return;
    }
    notes.add(
        partition
            + ": the records from offset "
            + wanted
            + " to "
            + (Math.min(first, end) - 1)
            + " were deleted before they were read");
    consumer.seek(partition, first);
  }

  private void checkDeletedRecords() {
    try {
      Map<String, List<PartitionInfo>> topics = consumer.listTopics(QUIET);
      Set<String> there = topics.keySet();
      missing.keySet().removeAll(there);
      ends.keySet().stream()
          .map(TopicPartition::topic)
          .filter(topic -> !there.contains(topic))
          .forEach(topic -> missing.putIfAbsent(topic, Deadline.exact(GONE)));
      List<String> deleted =
          missing.entrySet().stream()
              .filter(topic -> topic.getValue().passed())
              .map(Map.Entry::getKey)
              .toList();
      deleted.forEach(topic -> notes.add(topic + " was deleted while it was read"));
      stopReading(ends.keySet().stream().filter(each -> deleted.contains(each.topic())).toList());
      Map<Boolean, List<TopicPartition>> others =
          ends.keySet().stream()
              .filter(each -> there.contains(each.topic()))
              .collect(
                  Collectors.partitioningBy(each ->
                      each.partition() < topics.getOrDefault(each.topic(), List.of()).size()));
      stopReadingMissing(others.getOrDefault(false, List.of()));
      consumer.endOffsets(others.getOrDefault(true, List.of()), QUIET).forEach(this::limitEnd);
    } catch (TimeoutException brokersAreBusyOrDown) {
      // The check is repeated if there is still no progress.
    }
  }

  /**
   * Stops reading partitions that do not exist, because their topic was created again with fewer
   * partitions.
   */
  private void stopReadingMissing(List<TopicPartition> partitions) {
    for (TopicPartition partition : partitions) {
      noteLost(partition, position(partition).orElse(0), ends.getOrDefault(partition, 0L));
    }
    stopReading(partitions);
  }

  private void limitEnd(TopicPartition partition, long now) {
    long end = ends.getOrDefault(partition, now);
    if (now < end) {
      noteLost(partition, now, end);
      ends.put(partition, now);
    }
  }

  private void noteLost(TopicPartition partition, long from, long end) {
    notes.add(
        "%s: the records from offset %d to %d don't exist any more: the topic was created again, or has lost them"
            .formatted(partition, from, end - 1));
  }

  private void stopReadingFinished(Collection<TopicPartition> candidates) {
    List<TopicPartition> read =
        candidates.stream()
            .filter(ends::containsKey)
            .filter(partition -> position(partition).orElse(0) >= ends.getOrDefault(partition, 0L))
            .toList();
    read.forEach(partition -> finished.put(partition, ends.getOrDefault(partition, 0L)));
    stopReading(read);
  }

  /**
   * Stops reading partitions. Paused partitions keep their fetched records in memory, but each new
   * assignment makes the consumer log the names of all remaining partitions. So partitions are
   * paused first, and removed several at a time.
   */
  private void stopReading(List<TopicPartition> partitions) {
    consumer.pause(partitions);
    partitions.forEach(ends::remove);
    paused += partitions.size();
    if (paused * REMAINING_TO_PAUSED > ends.size()) {
      consumer.assign(ends.keySet());
      paused = 0;
    }
  }
}
