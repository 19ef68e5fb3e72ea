package dev.slipway.kubernetes.internal.call.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApiServerContactTest {
  @Test
  void reportsServerThatAcceptsButDoesNotRespond() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        KubernetesClient client = client(silent.getLocalPort())) {
      assertThatThrownBy(() ->
              ApiServerContact.require(
                  client, Deadline.exact(Duration.ofSeconds(1)), Deadline.never()))
          .isInstanceOfSatisfying(
              ApplyException.class,
              e -> {
                assertThat(e.code()).isEqualTo(FailureCode.API_SERVER_ERROR);
                assertThat(TransientErrors.isTransient(e)).isFalse();
              })
          .hasMessageContainingAll(
              "127.0.0.1:" + silent.getLocalPort(), "no response within 1 s", "fix: ");
    }
  }

  /** Tests that refusals and errors are left to the requests that follow, which retry them. */
  @ParameterizedTest
  @ValueSource(ints = {200, 403, 503})
  void acceptsAnyResponseAtOnce(int status) throws IOException {
    assertThat(requestsUntilResponse(status)).isEqualTo(1);
  }

  @Test
  void repeatsRequestThatOnlyProxyAnswers() throws IOException {
    assertThat(requestsUntilResponse(502, 504, 200)).isEqualTo(3);
  }

  private static int requestsUntilResponse(int... statuses) throws IOException {
    AtomicInteger requests = new AtomicInteger();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/version",
        exchange -> {
          exchange.sendResponseHeaders(statuses[requests.getAndIncrement()], -1);
          exchange.close();
        });
    server.start();
    try (KubernetesClient client = client(server.getAddress().getPort())) {
      ApiServerContact.require(client, Deadline.exact(Duration.ofMinutes(5)), Deadline.never());
      return requests.get();
    } finally {
      server.stop(0);
    }
  }

  private static KubernetesClient client(int port) {
    return new KubernetesClientBuilder()
        .withConfig(
            new ConfigBuilder(Config.empty()).withMasterUrl("http://127.0.0.1:" + port).build())
        .build();
  }
}
