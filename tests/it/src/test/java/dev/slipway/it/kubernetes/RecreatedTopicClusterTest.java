package dev.slipway.it.kubernetes;

import static dev.slipway.core.model.StorageSpec.persistent;
import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.it.embedded.RecreatedTopics;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that restarts of pods don't give a topic the settings of a deleted one. */
@Tag("cluster")
class RecreatedTopicClusterTest {
  @RegisterExtension final RealCluster real = RealCluster.connect();

  @Test
  @Repeat
  void keepsItsSettingsAfterRestart() throws Exception {
    ClusterSpec spec =
        cluster(real.registerNamespace("recreated"))
            .kraft()
            .kafka(kafka -> kafka.brokers(1).storage(persistent("1Gi")))
            .build();
    try (KubernetesDeployment kafka = real.target().deploy(spec)) {
      try (Admin admin = Admin.create(kafka.clientSettings())) {
        RecreatedTopics.create(admin);
      }

      cluster(spec)
          .kafka(brokers -> brokers.pod(pod -> pod.environment("RESTART", "1")))
          .deployTo(real.target())
          .close();

      RecreatedTopics.assertHasDefaultRetention(kafka);
      assertThat(kafka.verify(Until.LIMIT).orThrow().results())
          .extracting(ProbeResult::probe)
          .contains("topic settings");
    }
  }
}
