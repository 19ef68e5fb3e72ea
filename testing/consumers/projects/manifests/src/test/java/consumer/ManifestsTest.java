package consumer;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManifestsTest {
  @Test
  void writesManifestsWithoutACluster(@TempDir Path folder) {
    ClusterSpec spec =
        cluster("orders")
            .kraft(kraft -> kraft.controllers(3).storage(persistent("5Gi")))
            .kafka(kafka -> kafka.brokers(3).storage(persistent("100Gi")))
            .expose(nodePortPerBroker().from(30093).host("kafka.example.com"))
            .build();
    KubernetesFacts facts =
        KubernetesFacts.builder().clusterId("q1Sh-9_ISia_zwGINzRvyQ").quorumMembers(3).build();

    KubernetesRenderer.render(
            Planner.plan(spec, facts),
            ServerVersion.of("1.31"),
            ProviderSource.of(Thread.currentThread().getContextClassLoader()))
        .writeTo(folder);

    assertTrue(Files.exists(folder.resolve("7-statefulset.orders.orders-broker.yaml")));
  }
}
