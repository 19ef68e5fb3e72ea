package dev.slipway.backup;

import dev.slipway.core.backup.Backup;
import dev.slipway.core.backup.BackupProvider;
import dev.slipway.core.backup.Restore;
import java.util.Map;
import org.apiguardian.api.API;

/**
 * Creates and restores backups with the Kafka clients.
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public final class KafkaBackups implements BackupProvider {
  @Override
  public Backup backup(String cluster, Map<String, Object> clientSettings) {
    return new KafkaBackup(cluster, new BackupClientFactory(clientSettings), progress -> {});
  }

  @Override
  public Restore restore(String cluster, Map<String, Object> clientSettings) {
    return new KafkaRestore(cluster, new BackupClientFactory(clientSettings), progress -> {});
  }
}
