package consumer;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesResources;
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

    KubernetesResources.manifests(spec, "1.31").writeTo(folder);

    assertTrue(Files.exists(folder.resolve("7-statefulset.orders.orders-broker.yaml")));
  }
}
