package dev.slipway.it.simulation;

import dev.slipway.core.backup.BackupReport;
import dev.slipway.core.backup.BackupStore;
import dev.slipway.core.internal.restore.BackupProvider;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.KubernetesDeployment;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A backup of the model of Kafka, in memory. */
class ModelBackup implements BackupStore {
  final Map<String, byte[]> files = new ConcurrentHashMap<>();

  /**
   * Backs up the present topics, records, settings, quotas and ACLs with Slipway's own code. No
   * event happens meanwhile.
   *
   * @throws dev.slipway.core.problem.BackupException if a partition has no leader
   */
  static ModelBackup of(Simulation simulation) {
    ModelBackup store = new ModelBackup();
    write(simulation, store);
    return store;
  }

  static BackupReport write(Simulation simulation, BackupStore store) {
    ClusterPlan plan;
    try (KubernetesDeployment cluster =
        new Caller(simulation).target.attach(Layout.CLUSTER, simulation.namespace)) {
      plan = cluster.plan();
    }
    ModelClients clients =
        new ModelClients(
            simulation.kafka,
            (name, writes, request) -> request.apply(ModelAdmin.Outcome.RESPONSE));
    return simulation.read(
        () -> BackupProvider.load().backup(plan, clients.asSettings()).to(store));
  }

  @Override
  public Set<String> names() {
    return Set.copyOf(files.keySet());
  }

  @Override
  public void write(String name, Content content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    content.writeTo(bytes);
    files.put(name, bytes.toByteArray());
  }

  @Override
  public InputStream read(String name) throws IOException {
    byte[] bytes = files.get(name);
    if (bytes == null) {
      throw new NoSuchFileException(name);
    }
    return new ByteArrayInputStream(bytes);
  }

  @Override
  public String toString() {
    return "the model's backup";
  }
}
