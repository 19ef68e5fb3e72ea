package dev.slipway.kubernetes.internal.call.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.kubernetes.StubApiServer;
import dev.slipway.kubernetes.internal.forward.PodPort;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InClusterAddressTest {
  private static final String SERVICE =
      """
      {"kind": "Service", "apiVersion": "v1", "metadata": {"name": "%s", "namespace": "team"},
       "spec": {"clusterIP": "%s", "selector": {"app": "zk"},
                "ports": [{"port": 2181, "targetPort": "client"}]}}
      """;
  private static final String PODS =
      """
      {"kind": "PodList", "apiVersion": "v1", "items": [%s, %s]}
      """
          .formatted(pod("zk-0", "False"), pod("zk-1", "True"));
  private static final Map<String, String> RESPONSES =
      Map.of(
          "/api/v1/namespaces/team/services/zk", SERVICE.formatted("zk", "10.0.0.9"),
          "/api/v1/namespaces/team/services/peers", SERVICE.formatted("peers", "None"),
          "/api/v1/namespaces/team/pods", PODS);
  private static final String ERROR_STATUS =
      """
      {"kind": "Status", "apiVersion": "v1", "status": "Failure", "code": %d, "message": "no"}
      """;

  private StubApiServer server;

  private static String pod(String name, String ready) {
    return """
    {"metadata": {"name": "%s", "namespace": "team"},
     "spec": {"containers": [{"name": "zk",
       "ports": [{"name": "client", "containerPort": 12181}]}]},
     "status": {"conditions": [{"type": "Ready", "status": "%s"}]}}
    """
        .formatted(name, ready);
  }

  @BeforeEach
  void startServer() throws IOException {
    server = new StubApiServer(InClusterAddressTest::respond);
  }

  @AfterEach
  void stopServer() {
    server.close();
  }

  private static void respond(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    int code = RESPONSES.containsKey(path) ? 200 : path.contains("/secret/") ? 403 : 404;
    StubApiServer.send(exchange, code, RESPONSES.getOrDefault(path, ERROR_STATUS.formatted(code)));
  }

  private Optional<InClusterAddress> find(String host) {
    return InClusterAddress.find(server.client(), new Endpoint(host, 2181), "kafka");
  }

  @Test
  void resolvesServiceToReadyPodAndTargetPort() {
    assertThat(find("zk.team.svc.cluster.local"))
        .hasValue(new InClusterAddress("team", new PodPort("zk-1", 12181)));
    assertThat(find("zk.team")).hasValue(new InClusterAddress("team", new PodPort("zk-1", 12181)));
  }

  @Test
  void resolvesPodNameWithoutMappingPort() {
    assertThat(find("zk-0.peers.team.svc"))
        .hasValue(new InClusterAddress("team", new PodPort("zk-0", 2181)));
    assertThat(find("zk-7.peers.team.svc")).isEmpty();
  }

  @Test
  void findsNothingWithoutMatchingService() {
    assertThat(find("zk.elsewhere.svc")).isEmpty();
    assertThat(find("192.0.2.1")).isEmpty();
  }

  @Test
  void failsWithoutPermissionToReadServices() {
    assertThatThrownBy(() -> find("zk.secret.svc")).isInstanceOf(KubernetesClientException.class);
  }
}
