package dev.slipway.kubernetes.internal.call.pods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.slipway.kubernetes.StubApiServer;
import dev.slipway.kubernetes.internal.call.session.TransientErrors;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class PodWatchTest {
  /**
   * Tests the first list of pods and a lost connection. The list has to be consistent, or the pod
   * from before a restart could be taken for the new one. The client may report a lost connection
   * by an exception of its HTTP library, which has to be retried.
   */
  @Test
  void requestsConsistentListAndReportsTransientFailure() throws IOException {
    List<URI> requested = new CopyOnWriteArrayList<>();
    try (StubApiServer server =
        new StubApiServer(exchange -> {
          requested.add(exchange.getRequestURI());
          exchange.close();
        })) {
      Throwable failure = catchThrowable(() -> PodWatch.ofPods(server.client(), "c", List.of("c")));

      assertThat(failure).isInstanceOf(KubernetesClientException.class);
      assertThat(TransientErrors.isTransient((RuntimeException) failure)).isTrue();
      assertThat(requested)
          .isNotEmpty()
          .allSatisfy(list ->
              assertThat(list)
                  .hasPath("/api/v1/namespaces/c/pods")
                  .hasNoParameter("resourceVersion"));
    }
  }
}
