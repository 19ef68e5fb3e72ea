package consumer;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;

import dev.slipway.k3s.K3sTarget;
import dev.slipway.kubernetes.KubernetesDeployment;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Needs Docker. */
class K3sTest {
  @Test
  void deploysAndVerifies() {
    try (K3sTarget k3s = K3sTarget.create();
        KubernetesDeployment kafka =
            cluster().zookeeper(1).kafka(1).expose(nodePortPerBroker()).deployTo(k3s)) {
      kafka.verify(Duration.ofMinutes(5)).orThrow();
    }
  }
}
