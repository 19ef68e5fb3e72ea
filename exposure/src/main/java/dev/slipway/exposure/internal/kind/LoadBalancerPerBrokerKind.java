package dev.slipway.exposure.internal.kind;

import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.exposure.internal.LoadBalancerRenderer;
import java.util.Optional;

/** Registers the JSON name and the renderer of {@link LoadBalancerPerBroker}. */
public final class LoadBalancerPerBrokerKind extends ExposureKind {
  /** Creates a provider; called by {@link java.util.ServiceLoader}. */
  public LoadBalancerPerBrokerKind() {
    super(LoadBalancerPerBroker.KIND, LoadBalancerPerBroker.class);
  }

  @Override
  public Optional<Object> exposureRenderer() {
    return Optional.of(new LoadBalancerRenderer());
  }
}
