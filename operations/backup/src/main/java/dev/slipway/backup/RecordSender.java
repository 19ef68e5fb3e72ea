package dev.slipway.backup;

import dev.slipway.backup.RecordFileReader.Run;
import dev.slipway.core.problem.BackupException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Writes records to their original partitions, except those that already exist. No record is
 * written after a missing one, because a continued restore relies on the number of existing
 * records.
 */
final class RecordSender {
  private final Producer<byte[], byte[]> producer;
  private final Runnable requireLease;
  private final RestoreProgress earlier;
  private final OffsetTranslator translation;
  private final ProgressReporter progress;
  private final RecordStatistics statistics = new RecordStatistics();
  private final AtomicReference<@Nullable BackupException> failure = new AtomicReference<>();

  /**
   * Creates a sender for one restore.
   *
   * @param requireLease throws if no further record may be sent
   * @param earlier the records that an interrupted restore has already written
   */
  RecordSender(
      Producer<byte[], byte[]> producer,
      Runnable requireLease,
      RestoreProgress earlier,
      OffsetTranslator translation,
      ProgressReporter progress) {
    this.producer = producer;
    this.requireLease = requireLease;
    this.earlier = earlier;
    this.translation = translation;
    this.progress = progress;
  }

  /** Sends the records of a file, without waiting for all acknowledgements. */
  void send(RecordFileReader part) throws IOException {
    for (Optional<Run> run = part.run(); run.isPresent(); run = part.run()) {
      TopicPartition partition = run.get().partition();
      OffsetTranslator.Track track = translation.track(partition);
      long bytes = 0;
      long size = 0;
      long minTimestamp = Long.MAX_VALUE;
      for (int i = 0; i < run.get().size(); i++) {
        BackupRecord record = part.next();
        long place = track.pass(record.offset);
        size += record.length();
        if (record.timestamp >= 0) {
          minTimestamp = Math.min(minTimestamp, record.timestamp);
        }
        if (!earlier.has(partition, place, record)) {
          send(partition, record, place);
          bytes += record.length();
        }
      }
      statistics.add(partition, minTimestamp, size);
      progress.addBytes(bytes);
      requireNoFailure();
    }
  }

  private void send(TopicPartition to, BackupRecord record, long place) {
    requireLease.run();
    try {
      Future<RecordMetadata> unused =
          producer.send(
              new ProducerRecord<>(
                  to.topic(),
                  to.partition(),
                  record.timestamp < 0 ? null : record.timestamp,
                  record.key,
                  record.value,
                  record.headers),
              (written, refused) -> {
                if (refused != null) {
                  stop(refused(refused));
                } else if (written.hasOffset() && written.offset() != place) {
                  stop(disturbed(to, written.offset(), place));
                }
              });
    } catch (KafkaException | IllegalStateException e) {
      requireNoFailure();
      throw refused(e);
    }
  }

  private void stop(BackupException why) {
    if (failure.compareAndSet(null, why)) {
      producer.close(Duration.ZERO);
    }
  }

  /** Returns the statistics of all passed records, including those that existed already. */
  RecordStatistics statistics() {
    return statistics;
  }

  /** Waits until the brokers have acknowledged all records. */
  void flush() {
    producer.flush();
    requireNoFailure();
  }

  private void requireNoFailure() {
    BackupException stopped = failure.get();
    if (stopped != null) {
      throw stopped;
    }
  }

  private static BackupException refused(Exception cause) {
    return new BackupException(
        "the cluster does not accept all records: "
            + cause.getMessage()
            + "\n  fix: remove the cause of this error, and restore again to continue",
        cause);
  }

  private static BackupException disturbed(TopicPartition in, long offset, long expected) {
    return new BackupException(
        "another client writes to %s: a restored record was written at offset %d instead of %d%s"
            .formatted(in, offset, expected, RestoreProgress.OTHER_PRODUCER_FIX));
  }
}
