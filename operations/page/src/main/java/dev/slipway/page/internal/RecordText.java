package dev.slipway.page.internal;

import dev.slipway.core.internal.loading.ProviderSearch;
import dev.slipway.core.internal.page.RecordDecoder;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.target.Deployment;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Converts records into the texts that the page shows. */
final class RecordText {
  private final List<RecordDecoder> decoders = ProviderSearch.of(RecordDecoder.class).all();
  private final Deployment cluster;

  RecordText(Deployment cluster) {
    this.cluster = cluster;
  }

  /**
   * Returns the fields of a record.
   *
   * @param transaction {@code aborted} or {@code open}; empty for a record that consumers with
   *     {@code read_committed} get
   * @param maxLength the number of characters after which key, value and headers are cut
   */
  Map<String, Object> of(ConsumerRecord<byte[], byte[]> record, String transaction, int maxLength) {
    String key = text(record.key());
    String value = text(record.value());
    String headers = headers(record);
    return Map.ofEntries(
        // As text, since JavaScript would round a timestamp in nanoseconds.
        Map.entry("time", Long.toString(record.timestamp())),
        Map.entry("topic", record.topic()),
        Map.entry("partition", record.partition()),
        Map.entry("offset", record.offset()),
        Map.entry("key", cut(key, maxLength)),
        Map.entry("keyBytes", record.serializedKeySize()),
        Map.entry("value", cut(value, maxLength)),
        Map.entry("valueBytes", record.serializedValueSize()),
        Map.entry("headers", cut(headers, maxLength)),
        Map.entry(
            "cut", Stream.of(key, value, headers).anyMatch(text -> text.length() > maxLength)),
        Map.entry("transaction", transaction));
  }

  /**
   * Checks whether the whole key, value or headers contain a text as they are shown, or whether a
   * binary key or value contains it.
   */
  boolean contains(ConsumerRecord<byte[], byte[]> record, SearchText wanted) {
    return wanted.isEmpty()
        || contains(record.key(), wanted)
        || contains(record.value(), wanted)
        || wanted.isIn(headers(record));
  }

  private boolean contains(byte @Nullable [] bytes, SearchText wanted) {
    String shown = text(bytes);
    String stored = bytes == null ? shown : new String(bytes, StandardCharsets.UTF_8);
    return wanted.isIn(shown) || (!stored.equals(shown) && wanted.isIn(stored));
  }

  private static String cut(String text, int maxLength) {
    return text.length() <= maxLength
        ? text
        : text.substring(
                0, Character.isLowSurrogate(text.charAt(maxLength)) ? maxLength - 1 : maxLength)
            + "…";
  }

  private String headers(ConsumerRecord<byte[], byte[]> record) {
    return Stream.of(record.headers().toArray())
        .map(header ->
            header.key()
                + ": "
                + (header.key().equalsIgnoreCase("authorization")
                    ? Secrets.MASK
                    : Secrets.masked(header.key(), text(header.value()))))
        .collect(Collectors.joining("\n"));
  }

  private String text(byte @Nullable [] bytes) {
    return bytes == null
        ? "(null)"
        : decoders.stream()
            .flatMap(decoder -> decoder.decode(cluster, bytes).stream())
            .findFirst()
            .or(() -> utf8(bytes))
            .orElseGet(() -> binary(bytes));
  }

  /** Returns the bytes as UTF-8; empty if they are malformed or contain control characters. */
  private static Optional<String> utf8(byte[] bytes) {
    CharBuffer text = CharBuffer.allocate(bytes.length);
    return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes), text, true).isError()
        ? Optional.empty()
        : Optional.of(text.flip().toString())
            .filter(decoded ->
                decoded
                    .chars()
                    .noneMatch(one -> Character.isISOControl(one) && !Character.isWhitespace(one)));
  }

  /** Returns hexadecimal digits, after the numbers that Kafka's serializers write as these. */
  private static String binary(byte[] bytes) {
    String digits = "0x" + HexFormat.of().formatHex(bytes);
    String decimal =
        switch (bytes.length) {
          case Float.BYTES -> ifPlausible(ByteBuffer.wrap(bytes).getFloat());
          case Double.BYTES -> ifPlausible(ByteBuffer.wrap(bytes).getDouble());
          default -> "";
        };
    return List.of(Short.BYTES, Integer.BYTES, Long.BYTES).contains(bytes.length)
        ? decimal + new BigInteger(bytes) + " (" + digits + ")"
        : digits;
  }

  /** Omits the extreme floating-point numbers that have the bytes of usual integers. */
  private static String ifPlausible(Number number) {
    double magnitude = Math.abs(number.doubleValue());
    return magnitude >= 1e-6 && magnitude < 1e12 ? number + " or " : "";
  }
}
