package dev.slipway.k3s;

import dev.slipway.core.internal.time.Deadline;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Waits until k3s can run pods. The container reports that it is ready as soon as its API server
 * is.
 */
final class K3sReadiness {
  private static final long SECONDS = 120;

  private final KubernetesClient client;

  K3sReadiness(KubernetesClient client) {
    this.client = client;
  }

  void await() {
    CompletableFuture<List<Node>> nodes =
        client.nodes().informOnCondition(there -> there.stream().anyMatch(K3sReadiness::isReady));
    try {
      Deadline.adaptive(Duration.ofSeconds(SECONDS)).await(nodes);
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException(
          Thread.currentThread().isInterrupted()
              ? "the wait for the Kubernetes node was interrupted"
              : "the Kubernetes node was not ready within " + SECONDS + " s",
          e);
    } finally {
      nodes.cancel(true);
    }
    // Kubernetes rejects pods without an explicit service account until the default one exists.
    client
        .serviceAccounts()
        .inNamespace("default")
        .withName("default")
        .waitUntilCondition(Objects::nonNull, SECONDS, TimeUnit.SECONDS);
  }

  private static boolean isReady(Node node) {
    return node.getStatus().getConditions().stream()
        .anyMatch(condition ->
            condition.getType().equals("Ready") && condition.getStatus().equals("True"));
  }
}
