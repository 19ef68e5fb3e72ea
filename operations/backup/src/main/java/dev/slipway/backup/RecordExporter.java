package dev.slipway.backup;

import dev.slipway.core.backup.BackupProgress;
import dev.slipway.core.backup.BackupReport;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Writes the records of a snapshot to files, and continues after an interrupted run. Compacted
 * topics come first, because Kafka deletes their old values as soon as keys have new ones.
 */
final class RecordExporter {
  /** The size of a record file in bytes. At most this much is read again after an interruption. */
  private static final long PART = 64L << 20;

  private final BackupFiles files;
  private final ClusterSnapshot snapshot;
  private final SnapshotTopics topicReader;
  private final List<RecordFile> parts;
  private final ProgressReporter progress;
  private final Set<String> notes = new TreeSet<>();
  private PartitionReader reader;

  /** The number of offsets to read after those of the current reader. */
  private long later;

  /**
   * Creates an exporter that continues after the existing record files.
   *
   * @param nothing a reader without partitions
   */
  RecordExporter(
      BackupFiles files,
      ClusterSnapshot snapshot,
      SnapshotTopics topicReader,
      PartitionReader nothing,
      Consumer<BackupProgress> listener)
      throws IOException {
    this.files = files;
    this.snapshot = snapshot;
    this.topicReader = topicReader;
    this.parts = new ArrayList<>(files.parts());
    this.reader = nothing;
    this.later = left(snapshot.ends());
    this.progress = new ProgressReporter(listener, snapshot.length(), () -> reader.left() + later);
    if (!parts.isEmpty()) {
      notes.addAll(parts.get(parts.size() - 1).notes());
    }
  }

  private long left(Map<TopicPartition, Long> ends) {
    Map<TopicPartition, Long> next = next();
    return ends.entrySet().stream()
        .mapToLong(end -> Math.max(0, end.getValue() - next.getOrDefault(end.getKey(), 0L)))
        .sum();
  }

  /** Returns the next offset to read of each partition. */
  private Map<TopicPartition, Long> next() {
    Map<TopicPartition, Long> next = snapshot.firsts();
    parts.forEach(
        part -> part.next().forEach((each, at) -> next.put(PartitionNames.parse(each), at)));
    return next;
  }

  /**
   * Exports all remaining records.
   *
   * @param goesOn whether an earlier run has started this backup
   */
  BackupReport run(boolean goesOn) throws IOException {
    Map<TopicPartition, Long> others = snapshot.ends();
    if (goesOn) {
      for (String topic : noteRecreatedTopics()) {
        others.keySet().removeIf(partition -> partition.topic().equals(topic));
      }
    }
    Map<TopicPartition, Long> compacted = snapshot.endsOfCompacted();
    compacted.keySet().retainAll(others.keySet());
    others.keySet().removeAll(compacted.keySet());
    boolean othersHaveBegun =
        parts.stream()
            .flatMap(part -> part.next().keySet().stream())
            .map(PartitionNames::parse)
            .anyMatch(others::containsKey);
    later = left(others);
    read(compacted);
    if (!othersHaveBegun && !compacted.isEmpty()) {
      catchUp(compacted);
      noteExpiredTombstones();
    }
    later = 0;
    read(others);
    progress.end();
    noteRecreatedTopics();
    files.finish(
        new BackupManifest(parts.stream().map(RecordFile::file).toList(), List.copyOf(notes)));
    return snapshot.report(parts, List.copyOf(notes));
  }

  /** Adds a note if Kafka may have deleted tombstones of deleted keys during the backup. */
  private void noteExpiredTombstones() {
    Duration since = Duration.between(Instant.parse(snapshot.at()), Instant.now());
    List<String> expired = snapshot.withExpiredTombstones(since);
    if (!expired.isEmpty()) {
      notes.add(
          "reading took longer than delete.retention.ms of "
              + expired
              + ", so the backup may still have keys that were deleted while it ran");
    }
  }

  private List<String> noteRecreatedTopics() {
    List<String> anew = topicReader.recreatedSince(snapshot);
    for (String topic : anew) {
      notes.add(
          topic
              + " was created again after this backup had started: records of the old or the new"
              + " topic may be missing");
    }
    return anew;
  }

  /**
   * Reads the records that compacted topics have received during the backup, until only a few are
   * left.
   */
  private void catchUp(Map<TopicPartition, Long> compacted) throws IOException {
    Map<TopicPartition, Long> read = new HashMap<>(compacted);
    next().forEach((each, next) -> read.computeIfPresent(each, (same, end) -> Math.max(end, next)));
    long before = Long.MAX_VALUE;
    int there;
    do {
      there = parts.size();
      Map<String, TopicDescription> topics = topicReader.described();
      read.keySet()
          .removeIf(partition ->
              !topics.containsKey(partition.topic())
                  || topics.get(partition.topic()).partitions().size() <= partition.partition());
      Map<TopicPartition, Long> now = reader.ends(read.keySet());
      long more =
          now.entrySet().stream()
              .mapToLong(end -> Math.max(0, end.getValue() - read.getOrDefault(end.getKey(), 0L)))
              .sum();
      if (more >= before) {
        notes.add(
            "compacted topics were written to as fast as they were read: keys may be missing that"
                + " were updated during the backup");
        return;
      }
      before = more;
      reader = reader.of(read, now);
      readParts();
      read.putAll(now);
    } while (parts.size() > there + 1);
  }

  private void read(Map<TopicPartition, Long> ends) throws IOException {
    reader = reader.of(next(), ends);
    readParts();
  }

  private void readParts() throws IOException {
    Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> next = reader.next();
    while (!next.isEmpty()) {
      Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> first = next;
      parts.add(files.write(parts.size(), part -> fill(part, first), this::notes));
      next = reader.next();
    }
    notes.addAll(reader.notes());
  }

  private List<String> notes() {
    notes.addAll(reader.notes());
    return List.copyOf(notes);
  }

  private void fill(
      RecordFileWriter part, Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> first)
      throws IOException {
    Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> records = first;
    while (!records.isEmpty()) {
      long before = part.bytes();
      for (Map.Entry<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> run :
          records.entrySet()) {
        part.write(run.getKey(), run.getValue());
      }
      progress.addBytes(part.bytes() - before);
      records = part.bytes() < PART ? reader.next() : Map.of();
    }
    reader.finished().forEach(part::advanceTo);
  }
}
