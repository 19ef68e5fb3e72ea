package dev.slipway.exposure.internal.kind;

import dev.slipway.exposure.TlsPassthrough;
import dev.slipway.exposure.internal.TlsPassthroughRenderer;
import java.util.Optional;

/** Registers the JSON name and the renderer of {@link TlsPassthrough}. */
public final class TlsPassthroughKind extends ExposureKind {
  /** Creates a provider; called by {@link java.util.ServiceLoader}. */
  public TlsPassthroughKind() {
    super(TlsPassthrough.KIND, TlsPassthrough.class);
  }

  @Override
  public Optional<Object> exposureRenderer() {
    return Optional.of(new TlsPassthroughRenderer());
  }
}
