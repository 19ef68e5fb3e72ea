package dev.slipway.embedded;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.PlannedSetting;
import dev.slipway.core.plan.QuorumPlan;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;

/** The data in a folder of the user's, which an earlier cluster may have written. */
record KeptData(ClusterSpec spec, DataFolder files) implements ClusterData {
  private static final Logger LOG = Loggers.of(KeptData.class);

  @Override
  public void claim() {
    files.access(spec.name(), folder -> folder.claim(spec));
  }

  @Override
  public void recordNodesStarted() {
    files.access(spec.name(), folder -> folder.writeSpec(spec));
  }

  @Override
  public void recordUpdate(ClusterSpec updated) throws IOException {
    new DataFolder(files.root()).writeSpec(updated);
  }

  @Override
  public void configureCluster(NodeStarter starter, ClusterPlan plan) {
    starter.configureCluster(
        files.topics(),
        /* isKept= */ true,
        files.wasUsed(),
        files.removedSettings(plan),
        files.missingReplicas(plan),
        minInSyncReplicas(plan));
  }

  @Override
  public void recordClusterConfigured() {
    files.access(spec.name(), DataFolder::markReplicated);
  }

  @Override
  public void ensureUsers(EmbeddedSecurity security, Duration timeout) {
    security.ensureUsers(timeout, /* isKept= */ true);
  }

  @Override
  public void deleteFailedStart() {
    try {
      files.deleteFailedStart();
    } catch (IOException e) {
      LOG.warn(
          "Cluster '{}' did not start, and its new files in {} could not be deleted",
          spec.name(),
          files.root(),
          e);
    }
  }

  /**
   * Returns the setting {@code min.insync.replicas}, if it is a number and the cluster has KRaft
   * controllers. From Kafka 4.1 on, controllers store its value at their first start, and ignore
   * later changes of the configuration file.
   *
   * @see <a
   *     href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-966%3A+Eligible+Leader+Replicas">KIP-966</a>
   */
  private static Optional<PlannedSetting> minInSyncReplicas(ClusterPlan plan) {
    return !(plan.quorum() instanceof QuorumPlan.Kraft)
        ? Optional.empty()
        : plan.brokers().get(0).config().whenKnown().orElseThrow().settings().stream()
            .filter(setting -> setting.key().equals("min.insync.replicas"))
            // References to configuration providers are resolved only by the brokers, and only in
            // their files.
            .filter(setting -> setting.value().matches("\\s*\\+?0*[1-9]\\d{0,8}\\s*"))
            .findFirst();
  }
}
