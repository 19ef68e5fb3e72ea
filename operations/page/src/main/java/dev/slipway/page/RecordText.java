package dev.slipway.page;

import dev.slipway.core.internal.page.RecordDecoder;
import dev.slipway.core.loading.ProviderSearch;
import dev.slipway.core.model.Secrets;
import dev.slipway.core.target.Deployment;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Converts records into the texts that the page shows. */
final class RecordText {
  private static final int LONGEST_TEXT = 2_048;
  private static final int MOST_HEADERS = 20;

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
   */
  Map<String, Object> of(ConsumerRecord<byte[], byte[]> record, String transaction) {
    return Map.of(
        "time",
        record.timestamp(),
        "partition",
        record.topic() + "-" + record.partition(),
        "offset",
        record.offset(),
        "key",
        text(record.key(), LONGEST_TEXT),
        "value",
        text(record.value(), LONGEST_TEXT),
        "headers",
        headers(record),
        "transaction",
        transaction);
  }

  /**
   * Checks whether key, value or headers contain a text, in any case and also beyond what is shown.
   */
  boolean contains(ConsumerRecord<byte[], byte[]> record, String wanted) {
    String lower = wanted.toLowerCase(Locale.ROOT);
    return lower.isEmpty()
        || Stream.of(searched(record.key()), searched(record.value()), headers(record))
            .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(lower));
  }

  /** Returns what is shown, and the texts in a binary format. */
  private String searched(byte @Nullable [] bytes) {
    return bytes == null
        ? text(null, 0)
        : text(bytes, LONGEST_TEXT) + "\n" + new String(bytes, StandardCharsets.UTF_8);
  }

  private String headers(ConsumerRecord<byte[], byte[]> record) {
    return Stream.of(record.headers().toArray())
        .limit(MOST_HEADERS)
        .map(
            header ->
                text(header.key().getBytes(StandardCharsets.UTF_8), LONGEST_TEXT)
                    + ": "
                    + (header.key().equalsIgnoreCase("authorization")
                        ? Secrets.MASK
                        : Secrets.masked(header.key(), text(header.value(), LONGEST_TEXT))))
        .collect(Collectors.joining("\n"));
  }

  /**
   * Returns the beginning of the bytes as UTF-8, or as hexadecimal digits if they are malformed or
   * contain control characters.
   */
  private String text(byte @Nullable [] stored, int longest) {
    if (stored == null) {
      return "(null)";
    }
    byte[] bytes =
        decoders.stream()
            .flatMap(decoder -> decoder.decode(cluster, stored).stream())
            .findFirst()
            .map(decoded -> decoded.getBytes(StandardCharsets.UTF_8))
            .orElse(stored);
    int length = Math.min(bytes.length, longest);
    CharBuffer text = CharBuffer.allocate(length);
    // The cut may divide a character.
    boolean isBinary =
        StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes, 0, length), text, length == bytes.length)
                .isError()
            || text.flip()
                .chars()
                .anyMatch(one -> Character.isISOControl(one) && !Character.isWhitespace(one));
    return (isBinary ? "0x" + HexFormat.of().formatHex(bytes, 0, length) : text.toString())
        + (length < bytes.length ? "… (" + bytes.length + " bytes)" : "");
  }
}
