package dev.slipway.page.internal;

import dev.slipway.admin.internal.request.TopicReader;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of all topics as they arrive. It skips records if they arrive faster than a
 * person can read them. For use by one thread.
 */
final class RecordsView {
  private static final int MAX_PARTITIONS = 1_000;

  private final PageClients clients;
  private final TopicsView topics;
  private final LatestRecords latest;
  private final long opened = System.currentTimeMillis();
  private final Map<TopicPartition, Log> logs = new HashMap<>();
  private final Map<String, Uuid> ids = new HashMap<>();
  private TopicsView.Offsets offsets = TopicsView.Offsets.unread();
  private List<Log> assigned = List.of();
  private @Nullable Consumer<byte[], byte[]> consumer;

  RecordsView(PageClients clients, TopicsView topics, LatestRecords latest) {
    this.latest = latest;
    this.clients = clients;
    this.topics = topics;
  }

  /**
   * Returns the latest records, with the numbers of the partitions that aren't read yet, that can't
   * be read, and that exceed the limit.
   */
  Map<String, Object> read() {
    TopicsView.Offsets present = topics.offsets();
    if (present.version() != offsets.version()) {
      update(present);
      assign();
      offsets = present;
    }
    if (!assigned.isEmpty()) {
      poll();
    }
    return Map.of(
        "records",
        latest.containing(new SearchText("")),
        "loading",
        !offsets.isRead() || assigned.stream().anyMatch(log -> isCurrent(log) && !log.isLoaded),
        "unavailable",
        logs.values().stream().filter(log -> !isCurrent(log)).count(),
        "omitted",
        logs.values().stream().filter(log -> log.end > 0).count() - assigned.size());
  }

  private boolean isCurrent(Log log) {
    return offsets.current().contains(log.partition);
  }

  /** Takes over the partitions and their ends. */
  private void update(TopicsView.Offsets present) {
    removeReplaced(present.ids());
    Set<TopicPartition> partitions = new HashSet<>();
    for (TopicDescription topic : present.topics()) {
      if (!TopicsView.isInternal(topic.name())) {
        partitions.addAll(TopicReader.partitions(topic.name(), topic.partitions().size()));
      }
    }
    logs.keySet().retainAll(partitions);
    for (TopicPartition partition : partitions) {
      Log log = logs.computeIfAbsent(partition, first -> new Log(first, offsets.isRead()));
      Long end = present.ends().get(partition);
      if (end != null) {
        log.setEnd(end, present.version());
      }
    }
  }

  /** Removes what was read of topics that were deleted and created again. */
  private void removeReplaced(Map<String, Uuid> present) {
    present.forEach((topic, id) -> {
      Uuid former = ids.put(topic, id);
      if (former != null && !former.equals(id)) {
        logs.keySet().removeIf(partition -> partition.topic().equals(topic));
        latest.remove(topic);
      }
    });
    ids.keySet().retainAll(present.keySet());
  }

  /** Assigns the partitions that have grown last, and skips all but their latest records. */
  private void assign() {
    Set<Log> former = new HashSet<>(assigned);
    assigned =
        logs.values().stream()
            .filter(log -> log.end > 0)
            .sorted(Comparator.<Log>comparingLong(log -> log.grownIn).reversed())
            .limit(MAX_PARTITIONS)
            .toList();
    if (assigned.isEmpty()) {
      return;
    }
    Consumer<byte[], byte[]> reader = reader();
    Set<TopicPartition> partitions =
        assigned.stream().map(log -> log.partition).collect(Collectors.toSet());
    if (!reader.assignment().equals(partitions)) {
      reader.assign(partitions);
    }
    for (Log log : assigned) {
      long first = Math.max(log.position, log.end - LatestRecords.MAX_RECORDS);
      if (first > log.position || !former.contains(log)) {
        reader.seek(log.partition, first);
        log.position = first;
      }
    }
  }

  private void poll() {
    Consumer<byte[], byte[]> reader = reader();
    for (ConsumerRecord<byte[], byte[]> record : reader.poll(Duration.ofMillis(100))) {
      Log log =
          Objects.requireNonNull(logs.get(new TopicPartition(record.topic(), record.partition())));
      log.position = record.offset() + 1;
      log.time = Math.max(log.time, arrival(record, log));
      latest.add(record, log.time);
    }
    for (Log log : assigned) {
      // Transactions and compaction can leave no record at the last offsets.
      log.isLoaded =
          log.isLoaded
              || log.position >= log.firstEnd
              || (isCurrent(log) && reader.currentLag(log.partition).orElse(1) <= 0);
    }
  }

  /**
   * Estimates when a record was written. That is its timestamp, unless its producer has chosen one
   * that is known to be wrong.
   */
  private long arrival(ConsumerRecord<?, ?> record, Log log) {
    if (record.offset() < log.firstEnd) {
      return Math.min(record.timestamp(), opened);
    }
    long now = System.currentTimeMillis();
    return record.timestamp() < opened ? now : Math.min(record.timestamp(), now);
  }

  private Consumer<byte[], byte[]> reader() {
    if (consumer == null) {
      consumer = clients.newConsumer(true);
    }
    return consumer;
  }

  void close() {
    if (consumer != null) {
      consumer.close(Duration.ZERO);
    }
  }

  /** The progress in one partition. */
  private static final class Log {
    private final TopicPartition partition;

    /** The end when the page was opened; -1 until it is known. */
    private long firstEnd;

    private long end;

    /** The version of the offsets in which the end has changed last. */
    private long grownIn;

    private long position;

    /** The estimated time of the last record that was read. */
    private long time = Long.MIN_VALUE;

    /** A marker that the records before the first end are read. */
    private boolean isLoaded;

    Log(TopicPartition partition, boolean isNew) {
      this.partition = partition;
      this.firstEnd = isNew ? 0 : -1;
    }

    void setEnd(long next, long version) {
      if (firstEnd < 0) {
        firstEnd = next;
      }
      if (next != end) {
        end = next;
        grownIn = version;
      }
    }
  }
}
