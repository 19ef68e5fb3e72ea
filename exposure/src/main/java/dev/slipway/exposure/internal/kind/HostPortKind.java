package dev.slipway.exposure.internal.kind;

import dev.slipway.exposure.HostPort;
import dev.slipway.exposure.internal.HostPortRenderer;
import java.util.Optional;

/** Registers the JSON name and the renderer of {@link HostPort}. */
public final class HostPortKind extends ExposureKind {
  /** Creates a provider; called by {@link java.util.ServiceLoader}. */
  public HostPortKind() {
    super(HostPort.KIND, HostPort.class);
  }

  @Override
  public Optional<Object> exposureRenderer() {
    return Optional.of(new HostPortRenderer());
  }
}
