package dev.slipway.kubernetes.internal.render.compatibility;

import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.render.image.DefaultHeap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;

/**
 * Keeps half of the memory as the heap of nodes that have it, also above the limit for new ones.
 */
public record FormerHeap(KubernetesClient client, ClusterSpec spec) {
  /** Returns the specification with these heaps. The API server is asked only about large nodes. */
  public ClusterSpec kept() {
    ClusterSpec.Builder kept = spec.toBuilder();
    of(NodeRole.BROKER, spec.kafka())
        .ifPresent(resources -> kept.kafka(spec.kafka().toBuilder().resources(resources).build()));
    if (spec.quorum() instanceof ZooKeeperSpec servers) {
      of(NodeRole.ZOOKEEPER, servers)
          .ifPresent(resources -> kept.quorum(servers.toBuilder().resources(resources).build()));
    } else if (spec.quorum() instanceof KraftSpec controllers) {
      of(NodeRole.CONTROLLER, controllers)
          .ifPresent(
              resources -> kept.quorum(controllers.toBuilder().resources(resources).build()));
    }
    return kept.build();
  }

  private Optional<ResourcesSpec> of(NodeRole role, NodeSpec nodes) {
    return nodes
        .resources()
        .memory()
        .map(memory -> DefaultHeap.half(memory.bytes()))
        .filter(half ->
            nodes.resources().heap().isEmpty()
                && half.bytes() > DefaultHeap.MAX_SIZE.bytes()
                && hasLargeHalf(role))
        .map(half -> nodes.resources().toBuilder().heap(half).build());
  }

  private boolean hasLargeHalf(NodeRole role) {
    StatefulSet set =
        client
            .apps()
            .statefulSets()
            .inNamespace(
                role == NodeRole.ZOOKEEPER
                    ? spec.namespaces().zookeeper()
                    : spec.namespaces().kafka())
            .withName(NodeLayout.of(spec, role).statefulSet())
            .get();
    if (set == null) {
      return false;
    }
    Container node = set.getSpec().getTemplate().getSpec().getContainers().get(0);
    return Optional.ofNullable(node.getResources())
        .map(resources -> resources.getLimits().get("memory"))
        .map(limit -> DefaultHeap.half(limit.getNumericalAmount().longValue()))
        .filter(half -> half.bytes() > DefaultHeap.MAX_SIZE.bytes())
        .filter(half ->
            node.getEnv().stream()
                .anyMatch(variable ->
                    String.valueOf(variable.getValue()).startsWith(DefaultHeap.option(half))))
        .isPresent();
  }
}
