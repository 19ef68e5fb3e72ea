package dev.slipway.backup;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.backup.Backup;
import dev.slipway.core.backup.BackupProgress;
import dev.slipway.core.backup.BackupReport;
import dev.slipway.core.backup.BackupStore;
import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.problem.BackupException;
import dev.slipway.core.problem.RequestRefusedException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;

/** Writes a backup of a cluster. */
final class KafkaBackup implements Backup {
  private final String cluster;
  private final BackupClientFactory clients;
  private final Optional<Set<String>> specifiedUsers;
  private final Consumer<BackupProgress> listener;

  KafkaBackup(
      String cluster,
      BackupClientFactory clients,
      Optional<Set<String>> specifiedUsers,
      Consumer<BackupProgress> listener) {
    this.cluster = cluster;
    this.clients = clients;
    this.specifiedUsers = specifiedUsers;
    this.listener = listener;
  }

  @Override
  public Backup progress(Consumer<BackupProgress> listener) {
    return new KafkaBackup(cluster, clients, specifiedUsers, listener);
  }

  @Override
  public BackupReport to(Path folder) {
    return to(new FolderStore(folder));
  }

  @Override
  public BackupReport to(BackupStore store) {
    try {
      Closeable lock = store.lock();
      try {
        return write(store);
      } finally {
        lock.close();
      }
    } catch (IOException e) {
      throw new BackupException(
          "Cluster '%s': the backup in %s can't be written: %s".formatted(cluster, store, e), e);
    } catch (BackupException
        | KafkaException
        | RequestRefusedException
        | BrokersUnavailableException e) {
      throw BackupClientFactory.failure(cluster, e);
    }
  }

  private BackupReport write(BackupStore store) throws IOException {
    BackupFiles files = new BackupFiles(store);
    try (KafkaRequests kafka = clients.admin();
        var consumer = clients.consumer()) {
      ClusterSnapshotReader snapshotReader = new ClusterSnapshotReader(kafka);
      Optional<ClusterSnapshot> begun = files.unfinished(snapshotReader.clusterId());
      ClusterSnapshot snapshot =
          begun.orElseGet(() -> snapshotReader.snapshot(cluster, specifiedUsers));
      if (begun.isEmpty()) {
        files.begin(snapshot);
      }
      PartitionReader nothing = new PartitionReader(consumer, Map.of(), Map.of());
      return new RecordExporter(files, snapshot, snapshotReader.topics(), nothing, listener)
          .run(begun.isPresent());
    }
  }
}
