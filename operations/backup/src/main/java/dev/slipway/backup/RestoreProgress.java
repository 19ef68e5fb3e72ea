package dev.slipway.backup;

import dev.slipway.core.problem.BackupException;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * The records that an interrupted restore has already written. The last record of each partition is
 * compared with the backup, to detect records of other producers.
 */
final class RestoreProgress {
  /** The end of each message about records of another producer. */
  static final String OTHER_PRODUCER_FIX =
      "\n  fix: stop other producers, and restore into a new cluster. If you accept the loss of their records, you can delete the restored topics and restore again";

  private final Map<TopicPartition, Long> counts;
  private final Map<TopicPartition, byte[]> last = new HashMap<>();

  /**
   * Creates the progress of partitions whose last records are yet to be read.
   *
   * @param ends the end offset of each partition, which is also its number of records
   */
  RestoreProgress(Map<TopicPartition, Long> firsts, Map<TopicPartition, Long> ends) {
    this.counts = Map.copyOf(ends);
    // The retention may have deleted all records. The empty digest stays if the last offset has no
    // record, such as for a transaction marker.
    firsts.forEach((partition, first) -> {
      if (first < ends.getOrDefault(partition, 0L)) {
        last.put(partition, new byte[0]);
      }
    });
  }

  static RestoreProgress none() {
    return new RestoreProgress(Map.of(), Map.of());
  }

  /** Returns the offsets from which the last records are read. */
  Map<TopicPartition, Long> lastOffsets() {
    Map<TopicPartition, Long> offsets = new TreeMap<>(PartitionNames.IN_ORDER);
    counts.forEach(
        (partition, end) -> offsets.put(partition, last.containsKey(partition) ? end - 1 : end));
    return offsets;
  }

  void setLast(TopicPartition partition, ConsumerRecord<byte[], byte[]> record) {
    last.put(partition, PartitionDigest.of(record.key(), record.value(), record.headers()));
  }

  /** Checks whether the record with this offset is already written. */
  boolean has(TopicPartition partition, long place, BackupRecord record) {
    long there = counts.getOrDefault(partition, 0L);
    if (place == there - 1
        && last.containsKey(partition)
        && !MessageDigest.isEqual(
            last.get(partition), PartitionDigest.of(record.key, record.value, record.headers))) {
      throw new BackupException(
          "%s has a different record at offset %d than the backup, so another client has written to it since the restore was interrupted%s"
              .formatted(partition, place, OTHER_PRODUCER_FIX));
    }
    return place < there;
  }
}
