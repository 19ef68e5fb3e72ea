package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.KafkaPermissions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the restart of a KRaft broker that replays the deletion of a password. */
@Tag("cluster")
class LostPasswordsSecurityClusterTest {

  @RegisterExtension final RealCluster real = RealCluster.connect();

  @Test
  void restoresPasswordsAfterRestart() throws Exception {
    // Kafka loses the passwords only if the removed user comes first in a hash map.
    ClusterSpec spec =
        cluster(real.registerNamespace("lost-passwords"))
            .kraft()
            .kafka(kafka -> kafka.brokers(1).version("4.3.1").storage("1Gi").topic("payments"))
            .expose(nodePortPerBroker())
            .secured(security ->
                security
                    .listener("client", Authentication.SCRAM_SHA_512)
                    .listener("external", Authentication.SCRAM_SHA_512)
                    .user("checkout", user -> user.produce("payments"))
                    .user("billing", user -> user.consume("payments"))
                    .user("refunder", user -> user.produce("payments")))
            .build();
    List<String> progress = new CopyOnWriteArrayList<>();
    KubernetesTarget target = real.target().progress(event -> progress.add(event.message()));
    target.deploy(spec).close();
    target.deploy(spec.withoutUser("refunder")).close();
    ClusterSpec restarting =
        cluster(spec.withoutUser("refunder"))
            .kafka(kafka -> kafka.setting("queued.max.requests", "400"))
            .build();

    try (KubernetesDeployment kafka = target.deploy(restarting)) {
      assertThat(progress).anyMatch(text -> text.contains("lacked the passwords of billing"));
      KafkaPermissions.assertWritesOnly("payments", kafka.clientSettingsAs("checkout"));
      assertThat(target.diff(restarting).isEmpty()).isTrue();
    }
  }
}
