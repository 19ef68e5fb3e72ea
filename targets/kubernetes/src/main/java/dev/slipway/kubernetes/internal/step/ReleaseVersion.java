package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.image.KafkaImage;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.session.UnrenderedFile;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.render.image.StartScript;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The version for which KRaft nodes format an empty volume. Until an upgrade is finalized, it is
 * that of the cluster's features. Otherwise the former version of Kafka couldn't start such a node.
 */
final class ReleaseVersion {
  private ReleaseVersion() {}

  /**
   * Writes the version into the configuration of the nodes, or removes an earlier one.
   *
   * @param features the version whose features the cluster uses
   */
  static void write(KubernetesWriter writer, ClusterPlan plan, BrokerProtocol features) {
    KafkaSpec kafka = plan.spec().kafka();
    boolean isBehind =
        Stream.of(BrokerProtocol.of(kafka.version()), kafka.image().flatMap(KafkaImage::version))
            .flatMap(Optional::stream)
            .anyMatch(running -> features.compareTo(running) < 0);
    for (WorkloadPlan nodes : plan.workloads()) {
      UnrenderedFile file = new UnrenderedFile(writer, nodes, StartScript.RELEASE_FILE);
      if (isBehind) {
        file.write(features.toString());
      } else {
        file.clear();
      }
    }
  }
}
