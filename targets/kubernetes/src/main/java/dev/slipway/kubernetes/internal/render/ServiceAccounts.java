package dev.slipway.kubernetes.internal.render;

import dev.slipway.kubernetes.internal.render.image.Workload;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;

/**
 * Renders the ServiceAccount of one kind of node. It is an identity for meshes and has no
 * permissions.
 */
final class ServiceAccounts {
  private ServiceAccounts() {}

  static HasMetadata render(Workload workload, RenderContext context) {
    return new ServiceAccountBuilder()
        .withMetadata(context.metadata(workload.role(), workload.plan().identity().name()))
        .withAutomountServiceAccountToken(false)
        .build();
  }
}
