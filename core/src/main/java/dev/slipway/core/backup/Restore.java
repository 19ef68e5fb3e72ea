package dev.slipway.core.backup;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.problem.BackupException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Copies the content of a {@link Backup} into a cluster without records, on any target and of any
 * version. Offsets of records start at 0, and those of consumer groups are translated. Topics that
 * exist, such as those of the specification, keep their settings.
 *
 * <p>If a restore is interrupted, the next call with the same store continues it.
 */
public interface Restore {
  /**
   * Sets a listener that receives the progress about once a second. By default there is none.
   *
   * @param listener called by the thread that waits for the restore
   */
  @CheckReturnValue
  Restore progress(Consumer<BackupProgress> listener);

  /**
   * Accepts that the retention of topics deletes restored records. By default, a restore is refused
   * if the retention would delete all records of a topic, or is stricter than in the backup.
   * Records keep their timestamps, so those of an old backup can expire at once. The notes of the
   * report name such topics.
   *
   * <p>The default implementation suits a restore that never refuses this, and returns it.
   */
  @CheckReturnValue
  default Restore acceptRetentionLoss() {
    return this;
  }

  /**
   * Restores a backup from a folder, like {@link #from(BackupStore)}.
   *
   * @throws BackupException for the same reasons
   */
  BackupReport from(Path folder);

  /**
   * Restores a backup from a store. Returns when the cluster has the whole content.
   *
   * @throws BackupException if the backup is unfinished or damaged, if the cluster has other
   *     records, if its {@linkplain #acceptRetentionLoss() retention} would delete restored ones,
   *     if another change has the cluster's lock, or if the cluster or the store fails; the first
   *     three are found before anything is written
   */
  BackupReport from(BackupStore store);

  /**
   * Compares the records of the cluster with the backup. Keys, values, headers, timestamps and the
   * order are compared.
   *
   * @return the partitions with other, missing or additional records; empty if all records are
   *     equal
   * @throws BackupException if the backup is unfinished or damaged, or if the cluster fails
   */
  List<String> differencesTo(BackupStore store);
}
