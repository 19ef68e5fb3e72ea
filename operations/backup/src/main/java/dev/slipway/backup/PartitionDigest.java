package dev.slipway.backup;

import dev.slipway.backup.RecordFileReader.Run;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * A digest of a partition's records, to compare partitions without keeping their records in memory.
 */
final class PartitionDigest {
  private final MessageDigest digest;
  private long records;

  private PartitionDigest() {
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this JDK lacks SHA-256", e);
    }
  }

  /** Returns the digest of each partition in a backup. */
  static Map<TopicPartition, PartitionDigest> of(BackupReader backup) throws IOException {
    Map<TopicPartition, PartitionDigest> prints = new TreeMap<>(PartitionNames.IN_ORDER);
    backup.read(part -> {
      for (Optional<Run> run = part.run(); run.isPresent(); run = part.run()) {
        PartitionDigest print = of(run.get().partition(), prints);
        for (int i = 0; i < run.get().size(); i++) {
          BackupRecord record = part.next();
          print.add(record.timestamp, record.key, record.value, record.headers);
        }
      }
    });
    return prints;
  }

  /** Adds records that a cluster has to the digest of their partition. */
  static void add(
      Map<TopicPartition, PartitionDigest> prints,
      TopicPartition partition,
      List<ConsumerRecord<byte[], byte[]>> records) {
    PartitionDigest print = of(partition, prints);
    records.forEach(
        record -> print.add(record.timestamp(), record.key(), record.value(), record.headers()));
  }

  /** Returns the digest of one record without its timestamp. */
  static byte[] of(byte @Nullable [] key, byte @Nullable [] value, Iterable<Header> headers) {
    PartitionDigest print = new PartitionDigest();
    print.add(0, key, value, headers);
    return print.digest.digest();
  }

  private static PartitionDigest of(
      TopicPartition partition, Map<TopicPartition, PartitionDigest> prints) {
    return prints.computeIfAbsent(partition, created -> new PartitionDigest());
  }

  private void add(
      long timestamp, byte @Nullable [] key, byte @Nullable [] value, Iterable<Header> headers) {
    records++;
    digest.update(ByteBuffer.allocate(Long.BYTES).putLong(timestamp).flip());
    add(key);
    add(value);
    for (Header header : headers) {
      add(header.key().getBytes(StandardCharsets.UTF_8));
      add(header.value());
    }
  }

  /**
   * Adds a value with its length, so that different records can't result in the same sequence of
   * bytes.
   */
  private void add(byte @Nullable [] value) {
    digest.update(
        ByteBuffer.allocate(Integer.BYTES).putInt(value == null ? -1 : value.length).flip());
    if (value != null) {
      digest.update(value);
    }
  }

  /** Returns readable descriptions of all differences. */
  static List<String> differences(
      Map<TopicPartition, PartitionDigest> expected, Map<TopicPartition, PartitionDigest> actual) {
    List<String> differences = new ArrayList<>();
    expected.forEach((partition, print) -> {
      PartitionDigest other = actual.getOrDefault(partition, new PartitionDigest());
      if (other.records != print.records) {
        differences.add(
            "%s: %d records (expected: %d)".formatted(partition, other.records, print.records));
      } else if (!MessageDigest.isEqual(print.digest.digest(), other.digest.digest())) {
        differences.add(partition + ": different records");
      }
    });
    actual.forEach((partition, print) -> {
      if (!expected.containsKey(partition)) {
        differences.add("%s: %d records (expected: 0)".formatted(partition, print.records));
      }
    });
    return differences;
  }
}
