package consumer;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.serviceAccount;
import static dev.slipway.mesh.osm.OpenServiceMesh.OSM;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import org.junit.jupiter.api.Test;

class OpenServiceMeshTest {
  @Test
  void rendersPolicies() {
    ClusterSpec spec =
        cluster()
            .zookeeper(zookeeper -> zookeeper.servers(3).chroot("/kafka-root"))
            .kafka(3)
            .mesh(OSM)
            .inNamespaces("zookeeper", "kafka")
            .allow(serviceAccount("default", "kafka"))
            .build();

    Manifests manifests =
        KubernetesRenderer.render(
            Planner.plan(spec, KubernetesFacts.builder().build()),
            ServerVersion.of("1.31"),
            ProviderSource.of(Thread.currentThread().getContextClassLoader()));

    assertTrue(
        manifests.objects().stream().anyMatch(object -> object.getKind().equals("TrafficTarget")));
  }
}
