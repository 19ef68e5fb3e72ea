package dev.slipway.exposure.internal.kind;

import dev.slipway.exposure.SharedNodePort;
import dev.slipway.exposure.internal.SharedNodePortRenderer;
import java.util.Optional;

/** Registers the JSON name and the renderer of {@link SharedNodePort}. */
public final class SharedNodePortKind extends ExposureKind {
  /** Creates a provider; called by {@link java.util.ServiceLoader}. */
  public SharedNodePortKind() {
    super(SharedNodePort.KIND, SharedNodePort.class);
  }

  @Override
  public Optional<Object> exposureRenderer() {
    return Optional.of(new SharedNodePortRenderer());
  }
}
