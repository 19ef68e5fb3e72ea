package dev.slipway.page;

import dev.slipway.core.model.Secrets;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Reads the latest records of all topics. It skips records if they arrive faster than a person can
 * read them. For use by one thread.
 */
final class RecordsView {
  private static final int MOST_RECORDS = 100;
  private static final int MOST_PARTITIONS = 1_000;
  private static final int LONGEST_TEXT = 2_048;
  private static final int MOST_HEADERS = 20;

  private final PageClients clients;
  private final TopicsView topics;
  private final NavigableMap<Position, Map<String, Object>> latest =
      new TreeMap<>(
          Comparator.comparingLong(Position::time)
              .thenComparing(Position::partition)
              .thenComparingLong(Position::offset)
              .reversed());
  private final Map<TopicPartition, Long> positions = new HashMap<>();
  private @Nullable Consumer<byte[], byte[]> consumer;

  RecordsView(PageClients clients, TopicsView topics) {
    this.clients = clients;
    this.topics = topics;
  }

  /** Returns the records, the latest timestamp first. */
  List<Map<String, Object>> read() {
    Map<TopicPartition, Long> ends =
        topics.ends().entrySet().stream()
            .filter(end -> end.getValue() > 0 && !TopicsView.isInternal(end.getKey().topic()))
            .limit(MOST_PARTITIONS)
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    positions.keySet().retainAll(ends.keySet());
    if (!ends.isEmpty()) {
      assigned(ends).poll(Duration.ofMillis(100)).forEach(this::add);
    }
    return List.copyOf(latest.values());
  }

  private Consumer<byte[], byte[]> assigned(Map<TopicPartition, Long> ends) {
    Consumer<byte[], byte[]> reader = consumer == null ? clients.newConsumer() : consumer;
    consumer = reader;
    if (!reader.assignment().equals(ends.keySet())) {
      reader.assign(ends.keySet());
    }
    ends.forEach(
        (partition, end) -> {
          long first = Math.max(0, end - MOST_RECORDS);
          if (positions.getOrDefault(partition, -1L) < first) {
            reader.seek(partition, first);
            positions.put(partition, first);
          }
        });
    return reader;
  }

  private void add(ConsumerRecord<byte[], byte[]> record) {
    TopicPartition partition = new TopicPartition(record.topic(), record.partition());
    positions.merge(partition, record.offset() + 1, Math::max);
    latest.put(
        new Position(record.timestamp(), partition.toString(), record.offset()),
        Map.of(
            "time",
            record.timestamp(),
            "partition",
            partition.toString(),
            "offset",
            record.offset(),
            "key",
            text(record.key()),
            "value",
            text(record.value()),
            "headers",
            Stream.of(record.headers().toArray())
                .limit(MOST_HEADERS)
                .map(
                    header ->
                        text(header.key().getBytes(StandardCharsets.UTF_8))
                            + ": "
                            + (header.key().equalsIgnoreCase("authorization")
                                ? Secrets.MASK
                                : Secrets.masked(header.key(), text(header.value()))))
                .collect(Collectors.joining("\n"))));
    if (latest.size() > MOST_RECORDS) {
      latest.pollLastEntry();
    }
  }

  /**
   * Returns the beginning of the bytes as UTF-8, or as hexadecimal digits if they contain control
   * characters.
   */
  private static String text(byte @Nullable [] bytes) {
    if (bytes == null) {
      return "(null)";
    }
    int length = Math.min(bytes.length, LONGEST_TEXT);
    String text = new String(bytes, 0, length, StandardCharsets.UTF_8);
    boolean isBinary =
        text.chars().anyMatch(one -> Character.isISOControl(one) && !Character.isWhitespace(one));
    return (isBinary ? "0x" + HexFormat.of().formatHex(bytes, 0, length) : text)
        + (length < bytes.length ? "… (" + bytes.length + " bytes)" : "");
  }

  void close() {
    if (consumer != null) {
      consumer.close(Duration.ZERO);
    }
  }

  private record Position(long time, String partition, long offset) {}
}
