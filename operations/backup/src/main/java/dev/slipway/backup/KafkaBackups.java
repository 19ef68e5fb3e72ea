package dev.slipway.backup;

import dev.slipway.core.backup.Backup;
import dev.slipway.core.backup.Restore;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.restore.BackupProvider;
import dev.slipway.core.plan.ClusterPlan;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Makes the backups and restores of this module available to deployments. */
final class KafkaBackups {
  private KafkaBackups() {}

  /** The service provider for backups. */
  public static final class Provider implements BackupProvider {
    @Override
    public Backup backup(String cluster, Map<String, Object> clientSettings) {
      return new KafkaBackup(
          cluster, new BackupClientFactory(clientSettings), Optional.empty(), progress -> {});
    }

    @Override
    public Restore restore(String cluster, Map<String, Object> clientSettings) {
      return new KafkaRestore(
          cluster, new BackupClientFactory(clientSettings), Optional.empty(), progress -> {});
    }

    @Override
    public Backup backup(ClusterPlan plan, Map<String, Object> clientSettings) {
      return new KafkaBackup(
          plan.name(),
          new BackupClientFactory(clientSettings),
          Optional.of(SecurityPlan.of(plan).map(SecurityPlan::principals).orElse(Set.of())),
          progress -> {});
    }

    @Override
    public Restore restore(ClusterPlan plan, Map<String, Object> clientSettings) {
      return new KafkaRestore(
          plan.name(),
          new BackupClientFactory(clientSettings),
          SecurityPlan.of(plan),
          progress -> {});
    }
  }
}
