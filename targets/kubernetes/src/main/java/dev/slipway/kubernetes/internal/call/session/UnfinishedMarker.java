package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.render.image.NodeAgent;
import java.time.Instant;
import java.util.Optional;

/**
 * The time at which an unfinished deployment began, in a file from which brokers with metrics
 * report it. The file is empty after a complete deployment.
 */
public final class UnfinishedMarker {
  private final Optional<UnrenderedFile> file;

  public UnfinishedMarker(KubernetesWriter writer, ClusterPlan plan) {
    this.file =
        plan.workload(NodeRole.BROKER)
            .filter(NodeAgent::reportsDeployments)
            .map(brokers -> new UnrenderedFile(writer, brokers, NodeAgent.UNFINISHED_FILE));
  }

  /** Writes the present time, unless an earlier deployment is unfinished. */
  public void set() {
    file.filter(UnrenderedFile::isEmpty)
        .ifPresent(empty -> empty.write(Long.toString(Instant.now().getEpochSecond())));
  }

  public void clear() {
    file.ifPresent(UnrenderedFile::clear);
  }
}
