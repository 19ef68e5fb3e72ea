package dev.slipway.kubernetes.internal.engine.review;

import dev.slipway.core.facts.MachineFacts;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.observe.NodeList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.function.Consumer;

/** Reads the Kubernetes nodes for a review, which goes on if the account may not list them. */
public final class VisibleNodes {
  private VisibleNodes() {}

  /**
   * Returns the Kubernetes nodes, or none if the account may not list them.
   *
   * @param notCompared receives the reason if the account may not list the Kubernetes nodes
   */
  public static List<MachineFacts> read(
      KubernetesClient client, Consumer<NotCompared> notCompared) {
    try {
      return NodeList.read(client);
    } catch (KubernetesClientException e) {
      FactsReader.requireForbidden(e);
      notCompared.accept(
          NotCompared.of(
              NotCompared.Kind.NODE_ADDRESSES, NotCompared.Obstacle.FORBIDDEN, "list nodes"));
      return List.of();
    }
  }
}
