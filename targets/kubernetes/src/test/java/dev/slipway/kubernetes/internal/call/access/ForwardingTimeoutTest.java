package dev.slipway.kubernetes.internal.call.access;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.probe.Access;
import dev.slipway.kubernetes.internal.forward.PodPort;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ForwardingTimeoutTest {
  @Test
  void namesErrorOfForwarding() throws Exception {
    // Without a handler, the server responds as for a missing pod.
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.start();
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
            .build();
    try (KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build();
        ForwardedPorts ports = new ForwardedPorts(client, "orders");
        ClusterAdmin admin =
            ClusterAdmin.Factory.load()
                .open(
                    new Access.Door(
                        "INTERNAL",
                        new ListenerProtocol.Plaintext(),
                        List.of(ports.open(new PodPort("kafka-0", 9092), "orders"))),
                    ports::lastError)) {
      Until.met(() -> ports.lastError().filter(error -> error.contains("404")).isPresent());

      assertThatThrownBy(() ->
              admin.changeAll(Map.of("log.retention.ms", Optional.empty()), Duration.ofMillis(100)))
          .isInstanceOf(BrokersUnavailableException.class)
          .hasMessageContaining(
              "last error: port-forward to port 9092 of pod kafka-0: no such pod (404)");
    } finally {
      server.stop(0);
    }
  }
}
