package dev.slipway.core.backup;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.problem.BackupException;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Copies the content of a running cluster: topics with their settings, records with keys, headers
 * and timestamps, offsets of consumer groups, ACLs, quotas, and settings of all brokers.
 *
 * <p>The copy is consistent: the offsets of groups are read first, then the end offsets of the
 * partitions, then the records up to these ends. So no group has an offset beyond the last record.
 * Data that Kafka clients can't read is missing; the report lists it.
 *
 * <p>If a backup is interrupted, the next call with the same store continues it.
 */
public interface Backup {
  /**
   * Sets a listener that receives the progress about once a second. By default there is none.
   *
   * @param listener called by the thread that waits for the backup
   */
  @CheckReturnValue
  Backup progress(Consumer<BackupProgress> listener);

  /**
   * Copies the cluster into a folder, like {@link #to(BackupStore)}. A missing folder is created.
   *
   * @throws BackupException for the same reasons
   */
  BackupReport to(Path folder);

  /**
   * Copies the cluster into a store. Returns when the backup is complete.
   *
   * @throws BackupException if the store has a finished backup or one of another cluster, or if the
   *     cluster or the store fails; the files that were written stay, and another call continues
   *     from them
   */
  BackupReport to(BackupStore store);
}
