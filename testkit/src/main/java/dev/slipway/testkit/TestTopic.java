package dev.slipway.testkit;

import dev.slipway.core.model.CheckReturnValue;
import dev.slipway.core.model.PrintableText;
import dev.slipway.core.probe.TimeLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * A topic to which a test sends records, and whose records it awaits. Each record is read once: a
 * wait continues after the records of the one before. Records of aborted transactions are left out.
 * Only the records of one partition have a defined order.
 *
 * @param <K> the type of keys
 * @param <V> the type of values
 */
public final class TestTopic<K, V> {
  private static final int MOST_SHOWN = 20;

  private final Connections connections;
  private final TopicCursor<K, V> cursor;
  private final Serde<K> keys;
  private final Serde<V> values;
  private final Duration limit;

  TestTopic(
      Connections connections,
      TopicCursor<K, V> cursor,
      Serde<K> keys,
      Serde<V> values,
      Duration limit) {
    this.connections = connections;
    this.cursor = cursor;
    this.keys = keys;
    this.values = values;
    this.limit = limit;
  }

  /** Returns the name of the topic. */
  public String name() {
    return cursor.topic();
  }

  /**
   * Returns this topic with another time limit for each call. Both continue after the same record.
   * If unspecified, the limit is that of the {@link TestClient}.
   *
   * @throws IllegalArgumentException if the limit isn't positive
   */
  @CheckReturnValue
  public TestTopic<K, V> within(Duration limit) {
    return new TestTopic<>(connections, cursor, keys, values, TimeLimit.positive("limit", limit));
  }

  /** Sends a record without a key, like {@link #sendRecords}. */
  public RecordMetadata send(V value) {
    return send(null, value);
  }

  /** Sends a record, like {@link #sendRecords}. */
  public RecordMetadata send(@Nullable K key, @Nullable V value) {
    return sendRecords(List.of(new ProducerRecord<>(name(), key, value))).get(0);
  }

  /** Sends records without keys, like {@link #sendRecords}. */
  public List<RecordMetadata> sendAll(Collection<? extends V> all) {
    return sendRecords(all.stream().map(value -> new ProducerRecord<K, V>(name(), value)).toList());
  }

  /**
   * Sends records, and returns when the brokers have acknowledged all of them.
   *
   * @throws IllegalArgumentException if one is for another topic
   * @throws IllegalStateException if one is refused, or isn't acknowledged in time
   */
  public List<RecordMetadata> sendRecords(List<ProducerRecord<K, V>> records) {
    TimeLimit time = TimeLimit.in(limit);
    List<ProducerRecord<byte[], byte[]>> encoded = records.stream().map(this::encoded).toList();
    List<Future<RecordMetadata>> sent = encoded.stream().map(connections.producer()::send).toList();
    return sent.stream()
        .map(
            one ->
                Connections.result(
                    "a record for topic " + name() + " was not acknowledged", one, time))
        .toList();
  }

  private ProducerRecord<byte[], byte[]> encoded(ProducerRecord<K, V> record) {
    if (!record.topic().equals(name())) {
      throw new IllegalArgumentException(
          "topic of a record: " + record.topic() + " (expected: " + name() + ")");
    }
    // Serializers may add headers.
    Headers headers = new RecordHeaders(record.headers().toArray());
    byte[] key = keys.serializer().serialize(name(), headers, record.key());
    byte[] value = values.serializer().serialize(name(), headers, record.value());
    return new ProducerRecord<>(
        name(), record.partition(), record.timestamp(), key, value, headers);
  }

  /**
   * Waits for the next records.
   *
   * @throws AssertionError if fewer arrive in time; the message shows them
   */
  public List<ConsumerRecord<K, V>> await(int count) {
    if (count < 1) {
      throw new IllegalArgumentException(
          "count: " + count + " (expected: at least 1)\n  fix: use assertNone(...) for no record");
    }
    TimeLimit time = TimeLimit.in(limit);
    List<ConsumerRecord<K, V>> arrived = new ArrayList<>();
    while (arrived.size() < count) {
      arrived.add(
          cursor
              .next(time)
              .orElseThrow(() -> failure(arrived.size(), arrived, Integer.toString(count))));
    }
    return arrived;
  }

  /**
   * Waits for the next record that meets a condition, and skips the others.
   *
   * @throws AssertionError if none arrives in time; the message shows the others
   */
  public ConsumerRecord<K, V> await(Predicate<? super ConsumerRecord<K, V>> condition) {
    TimeLimit time = TimeLimit.in(limit);
    List<ConsumerRecord<K, V>> others = new ArrayList<>();
    for (int count = 0; ; count++) {
      Optional<ConsumerRecord<K, V>> next = cursor.next(time);
      if (next.isEmpty()) {
        throw failure(count, others, "one that meets the condition");
      }
      if (condition.test(next.get())) {
        return next.get();
      }
      if (count < MOST_SHOWN) {
        others.add(next.get());
      }
    }
  }

  /** Waits for the next records like {@link #await(int)}, and returns their values. */
  public List<V> awaitValues(int count) {
    return await(count).stream().map(ConsumerRecord::value).toList();
  }

  /**
   * Waits for the given time, and checks that the topic has no further record at its end.
   *
   * @throws AssertionError as soon as one arrives
   */
  public void assertNone(Duration time) {
    cursor
        .next(TimeLimit.in(time))
        .or(() -> cursor.nextExisting(TimeLimit.in(limit)))
        .ifPresent(
            record -> {
              throw new AssertionError(
                  "topic " + name() + ": a record (expected: none)\n  " + text(record));
            });
  }

  /** Skips the records that the topic has by now, such as those of earlier tests. */
  public void skipExisting() {
    cursor.skipToEnd(TimeLimit.in(limit));
  }

  private AssertionError failure(
      int count, List<ConsumerRecord<K, V>> arrived, String expectation) {
    return new AssertionError(
        "topic "
            + name()
            + ": "
            + count
            + (count == 1 ? " record" : " records")
            + " within "
            + limit.toMillis()
            + " ms (expected: "
            + expectation
            + ")"
            + (cursor.exists() ? "" : "; the topic was not found")
            + arrived.stream()
                .limit(MOST_SHOWN)
                .map(record -> "\n  " + text(record))
                .collect(Collectors.joining())
            + (count > MOST_SHOWN ? "\n  and " + (count - MOST_SHOWN) + " more" : ""));
  }

  private static String text(ConsumerRecord<?, ?> record) {
    return "partition "
        + record.partition()
        + ", offset "
        + record.offset()
        + ": "
        + (record.key() == null ? "" : text(record.key()) + " = ")
        + text(record.value());
  }

  private static String text(@Nullable Object value) {
    return PrintableText.of(
        value instanceof byte[] bytes
            ? "0x" + HexFormat.of().formatHex(bytes)
            : String.valueOf(value));
  }

  /** Returns the name, so that a topic can be used in strings. */
  @Override
  public String toString() {
    return name();
  }
}
