package dev.slipway.backup;

import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** A record with its original offset and timestamp. */
final class BackupRecord {
  final long offset;
  final long timestamp;
  final byte @Nullable [] key;
  final byte @Nullable [] value;
  final List<Header> headers;

  BackupRecord(
      long offset,
      long timestamp,
      byte @Nullable [] key,
      byte @Nullable [] value,
      List<Header> headers) {
    this.offset = offset;
    this.timestamp = timestamp;
    this.key = key;
    this.value = value;
    this.headers = headers;
  }

  static Header header(String name, byte @Nullable [] content) {
    return new Header() {
      @Override
      public String key() {
        return name;
      }

      @Override
      public byte @Nullable [] value() {
        return content;
      }
    };
  }

  /** Returns the size of the key and the value in bytes. */
  int length() {
    return (key == null ? 0 : key.length) + (value == null ? 0 : value.length);
  }
}
