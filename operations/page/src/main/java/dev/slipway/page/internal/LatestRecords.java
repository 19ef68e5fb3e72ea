package dev.slipway.page.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The latest records of all topics, the latest first. They are kept whole, so that they can be
 * searched and opened after a test has deleted its topics. For use by several threads.
 */
final class LatestRecords {
  static final int MAX_RECORDS = 100;
  private static final long MAX_BYTES = 16 << 20;

  /** The characters of a text in the list, which browsers get again with each new record. */
  private static final int MAX_TEXT_LENGTH = 256;

  private final RecordText texts;
  private final List<Entry> entries = new ArrayList<>();

  LatestRecords(RecordText texts) {
    this.texts = texts;
  }

  /** Adds a record that was written at a time, unless it is too old to be among the latest. */
  void add(ConsumerRecord<byte[], byte[]> record, long time) {
    if (position(time) < MAX_RECORDS) {
      insert(new Entry(record, time, size(record), texts.of(record, "", MAX_TEXT_LENGTH)));
    }
  }

  private synchronized int position(long time) {
    return (int) entries.stream().takeWhile(entry -> entry.time() > time).count();
  }

  private synchronized void insert(Entry entry) {
    entries.add(position(entry.time()), entry);
    while (entries.size() > MAX_RECORDS
        || (entries.size() > 1 && entries.stream().mapToLong(Entry::bytes).sum() > MAX_BYTES)) {
      entries.remove(entries.size() - 1);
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
      ConsumerRecord<byte[], byte[]> record, long time, long bytes, Map<String, Object> fields) {}
}
