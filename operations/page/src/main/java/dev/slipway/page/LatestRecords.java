package dev.slipway.page;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The latest records of all topics, the last added first. They are kept whole, so that they can be
 * searched and opened after a test has deleted its topics. For use by several threads.
 */
final class LatestRecords {
  static final int MAX_RECORDS = 100;
  private static final long MAX_BYTES = 16 << 20;

  /** The characters of a text in the list, which browsers get again with each new record. */
  private static final int MAX_TEXT_LENGTH = 256;

  private final RecordText texts;
  private final Deque<Entry> entries = new ArrayDeque<>();

  LatestRecords(RecordText texts) {
    this.texts = texts;
  }

  void add(ConsumerRecord<byte[], byte[]> record) {
    Entry entry = new Entry(record, size(record), texts.of(record, "", MAX_TEXT_LENGTH));
    synchronized (this) {
      entries.addFirst(entry);
      while (entries.size() > MAX_RECORDS
          || (entries.size() > 1 && entries.stream().mapToLong(Entry::bytes).sum() > MAX_BYTES)) {
        entries.removeLast();
      }
    }
  }

  synchronized void remove(String topic) {
    entries.removeIf(entry -> entry.record().topic().equals(topic));
  }

  /** Returns the fields of the records that contain a text, or whose partition's name does. */
  List<Map<String, Object>> containing(SearchText text) {
    return snapshot()
        .filter(entry ->
            text.isIn(entry.record().topic() + "-" + entry.record().partition())
                || texts.contains(entry.record(), text))
        .map(Entry::fields)
        .toList();
  }

  Optional<ConsumerRecord<byte[], byte[]>> find(RecordId id) {
    return snapshot().map(Entry::record).filter(id::matches).findFirst();
  }

  private synchronized Stream<Entry> snapshot() {
    return List.copyOf(entries).stream();
  }

  private static long size(ConsumerRecord<byte[], byte[]> record) {
    return Stream.of(record.headers().toArray())
            .mapToLong(header ->
                header.key().length() + (header.value() == null ? 0L : header.value().length))
            .sum()
        + record.serializedKeySize()
        + record.serializedValueSize();
  }

  private record Entry(
      ConsumerRecord<byte[], byte[]> record, long bytes, Map<String, Object> fields) {}
}
