package consumer;

import static dev.slipway.dsl.Slipway.cluster;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class MonitoringTest {
  @Test
  void rendersExportersPrometheusAndDashboards() {
    ClusterSpec spec =
        cluster()
            .zookeeper(3)
            .kafka(3)
            .monitoring(m -> m.consumerLag().dashboards().prometheus(p -> p.storage("20Gi")))
            .build();

    List<String> names =
        KubernetesRenderer.render(
                Planner.plan(spec, KubernetesFacts.builder().build()),
                ServerVersion.of("1.31"),
                ProviderSource.of(Thread.currentThread().getContextClassLoader()))
            .objects()
            .stream()
            .map(object -> object.getMetadata().getName())
            .toList();

    assertTrue(
        names.containsAll(
            List.of(
                "kafka-jmx-exporter",
                "kafka-lag-exporter",
                "kafka-prometheus",
                "kafka-dashboards")),
        names::toString);
  }
}
