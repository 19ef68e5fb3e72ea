package consumer;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.mesh.osm.OpenServiceMesh.OSM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.KubernetesResources;
import dev.slipway.kubernetes.KubernetesTarget;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class SentenceTest {
  private final ClusterSpec spec =
      cluster().zookeeper(3).kafka(3).mesh(OSM).expose(nodePortPerBroker()).build();

  @Test
  void rendersMeshAndExposure() {
    ClusterSpec withHost =
        cluster().zookeeper(3).kafka(3).mesh(OSM)
            .expose(nodePortPerBroker().host("kafka.example.com").from(30001))
            .build();

    String yaml = KubernetesResources.manifests(withHost, "1.36").toYaml();

    assertTrue(yaml.contains("TrafficTarget") && yaml.contains("NodePort"), yaml);
  }

  @Test
  void reachesApiServer() throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> {
      exchange.sendResponseHeaders(401, -1);
      exchange.close();
    });
    server.start();
    try (var client =
        new KubernetesClientBuilder()
            .withConfig(
                new ConfigBuilder()
                    .withAutoConfigure(false)
                    .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                    .build())
            .build()) {
      ProvisioningException refusal =
          assertThrows(
              ProvisioningException.class,
              () -> KubernetesTarget.of(client).deploy(spec).verify().orThrow());

      assertEquals(FailureCode.UNAUTHORIZED, refusal.code(), refusal.getMessage());
    } finally {
      server.stop(0);
    }
  }
}
