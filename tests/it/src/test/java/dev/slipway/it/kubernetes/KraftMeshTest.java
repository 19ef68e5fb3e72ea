package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.mesh.istio.Istio.istio;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a cluster without ZooKeeper in a real Istio, with metrics. */
@Tag("mesh")
@Repeat
class KraftMeshTest {
  @RegisterExtension final RealCluster real = RealCluster.connect();

  @Test
  void verifiesAndProtectsControllers() {
    ClusterSpec spec =
        cluster(real.registerNamespace("istio-kraft"))
            .kraft(3)
            .kafka(1)
            .mesh(istio())
            .expose(nodePortPerBroker())
            .monitoring(m ->
                m.consumerLag()
                    .prometheus(
                        p -> p.version(PrometheusQueries.VERSION).interval(Duration.ofSeconds(5))))
            .build();

    try (KubernetesDeployment kafka = real.target().deploy(spec)) {
      VerificationReport report = kafka.verify(Until.LIMIT).orThrow();

      assertThat(report.results())
          .filteredOn(result -> result.probe().equals("plaintext"))
          .extracting(ProbeResult::subject)
          .anyMatch(subject -> subject.contains("istio-kraft-controller"));
      assertThat(real.target().diff(spec).isEmpty()).isTrue();
      assertThat(canReadMetrics()).isFalse();
    }
    ClusterSpec open = cluster(spec).monitoring(m -> m.scrapedFromOutside()).build();
    try (KubernetesDeployment kafka = real.target().deploy(open)) {
      kafka.verify(Until.LIMIT).orThrow();

      assertThat(PrometheusQueries.await(true, this::canReadMetrics)).isTrue();
    }
  }

  /**
   * Checks whether this computer can read the metrics. It reaches the pods and is outside the mesh.
   */
  private boolean canReadMetrics() {
    String address =
        real.client()
            .pods()
            .inNamespace("istio-kraft")
            .withName("istio-kraft-broker-0")
            .get()
            .getStatus()
            .getPodIP();
    try (InputStream metrics =
        URI.create("http://" + address + ":9404/metrics").toURL().openStream()) {
      return new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
          .contains("kafka_server_replicamanager_partitioncount");
    } catch (IOException refused) {
      return false;
    }
  }
}
