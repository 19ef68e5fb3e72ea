package dev.slipway.page.internal;

import dev.slipway.core.internal.time.Deadline;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads one record of a topic, or one page of those that contain a text, from the end backwards.
 * For one request.
 */
final class TopicSearch implements AutoCloseable {
  private static final int PAGE = 50;
  private static final int MAX_WINDOW = 20_000;

  /** The characters of a text in a page. Most records are shorter, and open without a request. */
  private static final int MAX_TEXT_LENGTH = 4_096;

  private static final Duration SEARCH = Duration.ofSeconds(3);
  private static final Duration READ = Duration.ofSeconds(15);
  private static final Duration POLL = Duration.ofMillis(100);

  private final Consumer<byte[], byte[]> all;
  private final Consumer<byte[], byte[]> committed;
  private final RecordText texts;
  private final String topic;
  private final Deadline limit = Deadline.exact(READ);

  TopicSearch(PageClients clients, RecordText texts, String topic) {
    this.texts = texts;
    this.all = clients.newConsumer(false);
    this.committed = clients.newConsumer(true);
    this.topic = topic;
  }

  /**
   * Returns the records, the latest first, and the position of the next page. That is empty at the
   * beginning of the topic. A search that takes long returns fewer records. Partitions without a
   * leader are left out and named.
   *
   * @param position the position from an earlier page; empty for the end of the topic
   */
  Map<String, Object> before(String position, SearchText text) {
    List<PartitionInfo> infos = partitions();
    List<TopicPartition> partitions = infos.stream().map(this::partitionOf).toList();
    List<TopicPartition> readable =
        infos.stream().filter(TopicSearch::hasLeader).map(this::partitionOf).toList();
    Map<TopicPartition, Long> starts = all.beginningOffsets(readable);
    Map<TopicPartition, Long> ends =
        position.isEmpty() ? all.endOffsets(readable) : parsed(position, partitions);
    List<Log> logs =
        partitions.stream()
            .map(partition -> {
              long end = ends.getOrDefault(partition, 0L);
              return new Log(partition, starts.getOrDefault(partition, end), end);
            })
            .toList();
    List<ConsumerRecord<byte[], byte[]>> page = new ArrayList<>();
    Deadline search = Deadline.exact(SEARCH);
    for (int window = PAGE; page.size() < PAGE; ) {
      List<Log> unread =
          logs.stream().filter(log -> log.found.isEmpty() && log.searchedFrom > log.start).toList();
      if (!unread.isEmpty() && !search.passed()) {
        search(unread, window, text);
        window = Math.min(MAX_WINDOW, 2 * window);
        continue;
      }
      Optional<Log> next =
          logs.stream()
              .filter(log -> !log.found.isEmpty())
              .max(
                  Comparator.<Log>comparingLong(log -> log.found.getLast().timestamp())
                      .thenComparingLong(log -> log.found.getLast().offset()));
      if (next.isEmpty()) {
        break;
      }
      page.add(next.get().found.removeLast());
    }
    return Map.of(
        "records",
        withTransactions(page),
        "leaderless",
        infos.stream().filter(info -> !hasLeader(info)).map(PartitionInfo::partition).toList(),
        "older",
        logs.stream().allMatch(log -> log.position() <= log.start)
            ? ""
            : logs.stream()
                .map(log -> Long.toString(log.position()))
                .collect(Collectors.joining(",")));
  }

  ConsumerRecord<byte[], byte[]> find(RecordId id) {
    TopicPartition partition = id.partition();
    List<ConsumerRecord<byte[], byte[]>> found = new ArrayList<>();
    if (partition.partition() < partitions().size()
        && id.offset() < all.endOffsets(List.of(partition)).getOrDefault(partition, 0L)) {
      read(all, Map.of(partition, new Range(id.offset(), id.offset() + 1)), found::add);
    }
    return found.stream()
        .filter(id::matches)
        .findFirst()
        .orElseThrow(() -> new NoSuchElementException("The record has been deleted."));
  }

  private List<PartitionInfo> partitions() {
    List<PartitionInfo> partitions = all.partitionsFor(topic);
    if (partitions == null || partitions.isEmpty()) {
      throw new NoSuchElementException("There is no such topic.");
    }
    return partitions.stream().sorted(Comparator.comparingInt(PartitionInfo::partition)).toList();
  }

  private static boolean hasLeader(PartitionInfo partition) {
    return partition.leader() != null && !partition.leader().isEmpty();
  }

  private static Map<TopicPartition, Long> parsed(
      String position, List<TopicPartition> partitions) {
    String[] offsets = position.split(",", -1);
    Map<TopicPartition, Long> ends = new HashMap<>();
    for (int i = 0; i < Math.min(offsets.length, partitions.size()); i++) {
      if (!offsets[i].matches("\\d{1,18}")) {
        throw new NoSuchElementException("There is no such page.");
      }
      ends.put(partitions.get(i), Long.valueOf(offsets[i]));
    }
    return ends;
  }

  /** Searches the offsets before those that are searched already, and keeps the last results. */
  private void search(List<Log> logs, int window, SearchText text) {
    Map<TopicPartition, Log> byPartition =
        logs.stream().collect(Collectors.toMap(log -> log.partition, log -> log));
    Map<TopicPartition, Range> ranges =
        logs.stream()
            .collect(
                Collectors.toMap(
                    log -> log.partition,
                    log ->
                        new Range(
                            Math.max(log.start, log.searchedFrom - window), log.searchedFrom)));
    ranges.forEach((partition, range) ->
        Objects.requireNonNull(byPartition.get(partition)).searchedFrom = range.from());
    read(
        all,
        ranges,
        record -> {
          if (texts.contains(record, text)) {
            Log log = Objects.requireNonNull(byPartition.get(partition(record)));
            log.found.addLast(record);
            if (log.found.size() > PAGE) {
              log.searchedFrom = log.found.removeFirst().offset() + 1;
            }
          }
        });
  }

  /** Marks the records that a consumer with {@code read_committed} doesn't get. */
  private List<Map<String, Object>> withTransactions(List<ConsumerRecord<byte[], byte[]>> page) {
    Map<TopicPartition, Long> stable =
        committed.endOffsets(page.stream().map(TopicSearch::partition).collect(Collectors.toSet()));
    Predicate<ConsumerRecord<?, ?>> isOpen =
        record -> record.offset() >= stable.getOrDefault(partition(record), 0L);
    Map<TopicPartition, Range> ranges =
        page.stream()
            .filter(isOpen.negate())
            .collect(
                Collectors.toMap(
                    TopicSearch::partition,
                    record -> new Range(record.offset(), record.offset() + 1),
                    (one, other) ->
                        new Range(
                            Math.min(one.from(), other.from()), Math.max(one.to(), other.to()))));
    Set<List<Long>> aborted =
        page.stream().map(TopicSearch::key).collect(Collectors.toCollection(HashSet::new));
    read(committed, ranges, record -> aborted.remove(key(record)));
    return page.stream()
        .map(record ->
            texts.of(
                record,
                isOpen.test(record) ? "open" : aborted.contains(key(record)) ? "aborted" : "",
                MAX_TEXT_LENGTH))
        .toList();
  }

  private void read(
      Consumer<byte[], byte[]> reader,
      Map<TopicPartition, Range> ranges,
      java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> action) {
    Map<TopicPartition, Range> left = new HashMap<>(ranges);
    reader.assign(left.keySet());
    left.forEach((partition, range) -> reader.seek(partition, range.from()));
    while (!left.isEmpty()) {
      if (limit.passed()) {
        throw new IllegalStateException(
            "These partitions can't be read at the moment: " + left.keySet());
      }
      for (ConsumerRecord<byte[], byte[]> record : reader.poll(POLL)) {
        if (record.offset() < Objects.requireNonNull(ranges.get(partition(record))).to()) {
          action.accept(record);
        }
      }
      if (left.entrySet()
          .removeIf(range -> reader.position(range.getKey()) >= range.getValue().to())) {
        reader.assign(left.keySet());
      }
    }
  }

  private static TopicPartition partition(ConsumerRecord<?, ?> record) {
    return new TopicPartition(record.topic(), record.partition());
  }

  private TopicPartition partitionOf(PartitionInfo info) {
    return new TopicPartition(topic, info.partition());
  }

  private static List<Long> key(ConsumerRecord<?, ?> record) {
    return List.of((long) record.partition(), record.offset());
  }

  @Override
  public void close() {
    all.close(Duration.ZERO);
    committed.close(Duration.ZERO);
  }

  private record Range(long from, long to) {}

  /** The search in one partition. */
  private static final class Log {
    private final TopicPartition partition;
    private final long start;
    private final Deque<ConsumerRecord<byte[], byte[]>> found = new ArrayDeque<>();
    private long searchedFrom;

    Log(TopicPartition partition, long start, long end) {
      this.partition = partition;
      this.start = start;
      this.searchedFrom = end;
    }

    /** Returns the offset before which the next page begins. */
    long position() {
      return found.isEmpty() ? searchedFrom : found.getLast().offset() + 1;
    }
  }
}
