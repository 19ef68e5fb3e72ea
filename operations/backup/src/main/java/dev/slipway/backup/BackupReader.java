package dev.slipway.backup;

import dev.slipway.backup.RecordFileReader.Run;
import dev.slipway.core.backup.BackupReport;
import dev.slipway.core.backup.BackupStore;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.problem.BackupException;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads a finished backup whose checksums are correct. */
final class BackupReader {
  private final BackupFiles files;
  private final ClusterSnapshot snapshot;
  private final List<RecordFile> parts;
  private final BackupManifest finish;

  private BackupReader(
      BackupFiles files, ClusterSnapshot snapshot, List<RecordFile> parts, BackupManifest finish) {
    this.files = files;
    this.snapshot = snapshot;
    this.parts = parts;
    this.finish = finish;
  }

  /**
   * Opens a backup, and reads it completely to verify the checksums.
   *
   * @throws BackupException if the backup is unfinished or damaged
   */
  static BackupReader in(BackupStore store) throws IOException {
    BackupFiles files = new BackupFiles(store);
    ClusterSnapshot snapshot =
        files
            .snapshot()
            .orElseThrow(() ->
                new BackupException(
                    store
                        + " has no backup\n  fix: pass the directory or store that "
                        + Operation.BACKUP
                        + " has written"));
    if (!files.isFinished()) {
      throw new BackupException(
          "%s has an unfinished backup of cluster '%s'\n  fix: repeat the backup to the same directory or store, which completes the backup"
              .formatted(store, snapshot.cluster()));
    }
    BackupReader backup = new BackupReader(files, snapshot, files.parts(), files.finish());
    backup.check();
    return backup;
  }

  private void check() throws IOException {
    List<String> there = parts.stream().map(RecordFile::file).toList();
    if (!there.equals(finish.parts())) {
      throw damaged("the record files are " + there + " (expected: " + finish.parts() + ")");
    }
    for (RecordFile part : parts) {
      String checksum = files.checksum(part);
      if (!checksum.equals(part.checksum())) {
        throw damaged(
            part.file() + " has the checksum " + checksum + " (expected: " + part.checksum() + ")");
      }
    }
  }

  private BackupException damaged(String what) {
    return new BackupException(files + " is damaged: " + what);
  }

  ClusterSnapshot snapshot() {
    return snapshot;
  }

  long records() {
    return parts.stream().mapToLong(RecordFile::records).sum();
  }

  int largest() {
    return parts.stream().mapToInt(RecordFile::largest).max().orElse(0);
  }

  /** Returns a report with the notes of the backup and further notes. */
  BackupReport report(List<String> notes) {
    return snapshot.report(parts, Stream.concat(finish.notes().stream(), notes.stream()).toList());
  }

  /** Passes each record file to a reader, in their order. */
  void read(PartUse use) throws IOException {
    for (RecordFile part : parts) {
      try (RecordFileReader reader = files.read(part)) {
        use.read(reader);
      }
    }
  }

  /**
   * Returns those of some topics that have records, but only older ones than a timestamp. A record
   * without a timestamp gets the time of the restore.
   *
   * @param minTimestamps the timestamp for each topic
   */
  Set<String> topicsWithOnlyOlderRecords(Map<String, Long> minTimestamps) throws IOException {
    Map<String, Long> undecided = new HashMap<>(minTimestamps);
    Set<String> older = new HashSet<>();
    // The last files have the newest records, so the first ones are often not needed.
    for (int i = parts.size() - 1; i >= 0 && !undecided.isEmpty(); i--) {
      try (RecordFileReader part = files.read(parts.get(i))) {
        for (Optional<Run> run = part.run(); run.isPresent(); run = part.run()) {
          String topic = run.get().partition().topic();
          for (int left = run.get().size(); left > 0; left--) {
            long timestamp = part.next().timestamp;
            older.add(topic);
            undecided.computeIfPresent(
                topic, (same, min) -> timestamp >= 0 && timestamp < min ? min : null);
          }
        }
      }
    }
    older.retainAll(undecided.keySet());
    return older;
  }

  /** Processes a record file. */
  interface PartUse {
    void read(RecordFileReader part) throws IOException;
  }
}
