package dev.slipway.core.internal.restore;

import dev.slipway.core.backup.Backup;
import dev.slipway.core.backup.Restore;
import dev.slipway.core.internal.loading.ProviderSearch;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.MissingProviderException;
import java.util.Map;
import java.util.ServiceLoader;

/** Makes and restores backups; found by {@link ServiceLoader}. */
public interface BackupProvider {
  /**
   * Returns a backup of a running cluster. It isn't started yet.
   *
   * @param cluster the name of the cluster, for messages
   * @param clientSettings the settings with which a Kafka client connects
   */
  Backup backup(String cluster, Map<String, Object> clientSettings);

  /**
   * Returns a restore into a running cluster. It isn't started yet. The parameters are those of
   * {@link #backup}.
   */
  Restore restore(String cluster, Map<String, Object> clientSettings);

  /** Returns a backup that records which users the specification of the cluster has. */
  default Backup backup(ClusterPlan plan, Map<String, Object> clientSettings) {
    return backup(plan.name(), clientSettings);
  }

  /** Returns a restore that leaves the permissions of a secured cluster to its specification. */
  default Restore restore(ClusterPlan plan, Map<String, Object> clientSettings) {
    return restore(plan.name(), clientSettings);
  }

  /**
   * Returns the provider from the class loader of Slipway, otherwise from the context class loader
   * of this thread.
   *
   * @throws MissingProviderException if there is none
   */
  static BackupProvider load() {
    return ProviderSearch.of(BackupProvider.class)
        .first("backup() and restore()", "dev.slipway:slipway-backup");
  }
}
