package dev.slipway.exposure.internal.kind;

import dev.slipway.exposure.ClusterIpPerBroker;
import dev.slipway.exposure.internal.ClusterIpRenderer;
import java.util.Optional;

/** Registers the JSON name and the renderer of {@link ClusterIpPerBroker}. */
public final class ClusterIpPerBrokerKind extends ExposureKind {
  /** Creates a provider; called by {@link java.util.ServiceLoader}. */
  public ClusterIpPerBrokerKind() {
    super(ClusterIpPerBroker.KIND, ClusterIpPerBroker.class);
  }

  @Override
  public Optional<Object> exposureRenderer() {
    return Optional.of(new ClusterIpRenderer());
  }
}
