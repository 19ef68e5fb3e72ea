package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.internal.plan.ClientNamespaces;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A ConfigMap that records a namespace of clients in which the cluster has Services. It is created
 * before these Services and removed after them. So they are found even if a changed specification
 * does not mention the namespace, or if a deployment was interrupted.
 */
public final class AliasTrace {
  private static final String NAMESPACE = "namespace";

  private AliasTrace() {}

  static List<HasMetadata> render(RenderContext context) {
    return ClientNamespaces.of(context.plan()).stream()
        .map(namespace -> render(namespace, context))
        .toList();
  }

  private static HasMetadata render(String namespace, RenderContext context) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withName(name(context.plan().name(), namespace))
        .withNamespace(context.namespace(NodeRole.BROKER))
        .withLabels(context.labels())
        .withAnnotations(context.annotations())
        .endMetadata()
        .withData(Map.of(NAMESPACE, namespace))
        .build();
  }

  /** Returns the name of the ConfigMap. No other object of a cluster has a dot in its name. */
  private static String name(String cluster, String namespace) {
    return OwnerObject.name(cluster) + "." + namespace;
  }

  /**
   * Returns the recorded namespace; empty if the object is not such a ConfigMap of this cluster.
   */
  public static Optional<String> namespace(String cluster, HasMetadata object) {
    return object instanceof ConfigMap map && map.getData() != null
        ? Optional.ofNullable(map.getData().get(NAMESPACE))
            .filter(namespace -> map.getMetadata().getName().equals(name(cluster, namespace)))
        : Optional.empty();
  }
}
