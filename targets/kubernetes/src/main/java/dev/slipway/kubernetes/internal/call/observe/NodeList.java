package dev.slipway.kubernetes.internal.call.observe;

import dev.slipway.core.facts.MachineFacts;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.List;

/** Lists the nodes of the Kubernetes cluster. */
public final class NodeList {
  private NodeList() {}

  /** Reads all nodes that can run pods of brokers, in the order of their names. */
  public static List<MachineFacts> read(KubernetesClient client) {
    return PagedList.<Node, MachineFacts>of(client.nodes(), NodeReader::of).stream()
        .sorted(Comparator.comparing(MachineFacts::name))
        .toList();
  }
}
