package dev.slipway.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.change.Changes;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests {@code diff} with an account that may read a cluster, but not change it. */
class ReadOnlyAccountTest {
  private static final String LIST =
      "{\"kind\":\"List\",\"apiVersion\":\"v1\",\"metadata\":{},\"items\":[]}";

  /** Responds like an API server without objects that refuses changes with its own message. */
  private static void respond(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    boolean reads = exchange.getRequestMethod().equals("GET");
    if (path.endsWith("accessreviews")) {
      StubApiServer.send(
          exchange, 201, "{\"kind\":\"SelfSubjectAccessReview\",\"status\":{\"allowed\":false}}");
    } else if (path.equals("/version")) {
      StubApiServer.send(
          exchange, 200, "{\"major\":\"1\",\"minor\":\"36\",\"gitVersion\":\"v1.36.3\"}");
    } else if (reads && path.matches(".*/[a-z]+s")) {
      StubApiServer.send(exchange, 200, LIST);
    } else {
      int code = reads ? 404 : 403;
      StubApiServer.send(
          exchange,
          code,
          "{\"kind\":\"Status\",\"status\":\"Failure\",\"code\":%d,\"message\":\"read only\"}"
              .formatted(code));
    }
  }

  @Test
  void listsChangesWithoutWritePermission() throws IOException {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name("shop")
            .zookeeper(zookeeper -> zookeeper.servers(1))
            .kafka(kafka -> kafka.brokers(1))
            .build();
    try (StubApiServer server = new StubApiServer(ReadOnlyAccountTest::respond)) {
      assertThat(KubernetesTarget.of(server.client()).diff(spec).changes())
          .isNotEmpty()
          .extracting(Changes.Change::action)
          .containsOnly(Changes.Action.CREATE);
    }
  }
}
