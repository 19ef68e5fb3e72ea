package dev.slipway.exposure.internal.kind;

import dev.slipway.exposure.PortForward;
import dev.slipway.exposure.internal.PortForwardRenderer;
import java.util.Optional;

/** Registers the JSON name and the renderer of {@link PortForward}. */
public final class PortForwardKind extends ExposureKind {
  /** Creates a provider; called by {@link java.util.ServiceLoader}. */
  public PortForwardKind() {
    super(PortForward.KIND, PortForward.class);
  }

  @Override
  public Optional<Object> exposureRenderer() {
    return Optional.of(new PortForwardRenderer());
  }
}
