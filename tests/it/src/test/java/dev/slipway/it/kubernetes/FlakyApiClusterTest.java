package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.TestCluster;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests deployments with an API server that is overloaded, fails, and closes connections: one
 * request in eight is affected.
 */
@Tag("cluster")
class FlakyApiClusterTest {
  private static final int ONE_OF = 8;
  private static final Duration LIMIT = Duration.ofMinutes(15);

  @RegisterExtension final RealCluster real = RealCluster.connect();

  /**
   * Chooses the affected requests at random. With a fixed interval, each attempt could fail at the
   * same request.
   */
  private final Random random = new Random(1);

  private final AtomicInteger faults = new AtomicInteger();
  private HttpServer faulty;

  @BeforeEach
  void start() throws IOException {
    faulty = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    faulty.createContext("/", this::fail);
    faulty.start();
  }

  @AfterEach
  void clean() {
    faulty.stop(0);
  }

  private void fail(HttpExchange exchange) throws IOException {
    switch (faults.getAndIncrement() % 3) {
      case 0 -> {
        exchange.getResponseHeaders().add("Retry-After", "1");
        exchange.sendResponseHeaders(429, -1);
      }
      case 1 -> exchange.sendResponseHeaders(503, -1);
      default -> exchange.close();
    }
  }

  @Test
  void retriesFailedRequests() {
    ClusterSpec spec = cluster(real.registerNamespace("flaky")).zookeeper(1).kafka(1).build();
    try (KubernetesClient client =
        TestCluster.clientBuilder()
            .withHttpClientBuilderConsumer(
                http -> http.addOrReplaceInterceptor("detour", new FaultInjector()))
            .build()) {
      try (KubernetesDeployment kafka =
          KubernetesTarget.of(client).readyWithin(LIMIT).deploy(spec)) {
        kafka.verify(Until.LIMIT).orThrow();
      }
    }
    assertThat(real.target().diff(spec).isEmpty()).isTrue();
    assertThat(faults.get()).isGreaterThan(ONE_OF);
  }

  private final class FaultInjector implements Interceptor {
    private final URI faultyUri =
        URI.create("http://localhost:" + faulty.getAddress().getPort() + "/detour");

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
      String path = request.uri().getPath();
      // The version request is excluded. It isn't retried, so that a missing API server is reported
      // at once.
      if (!path.endsWith("/portforward")
          && !path.endsWith("/version")
          && random.nextInt(ONE_OF) == 0) {
        builder.uri(faultyUri);
      }
    }
  }
}
