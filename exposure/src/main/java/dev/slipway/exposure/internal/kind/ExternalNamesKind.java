package dev.slipway.exposure.internal.kind;

import dev.slipway.exposure.ExternalNames;
import dev.slipway.exposure.internal.ExternalNamesRenderer;
import java.util.Optional;

/** Registers the JSON name and the renderer of {@link ExternalNames}. */
public final class ExternalNamesKind extends ExposureKind {
  /** Creates a provider; called by {@link java.util.ServiceLoader}. */
  public ExternalNamesKind() {
    super(ExternalNames.KIND, ExternalNames.class);
  }

  @Override
  public Optional<Object> exposureRenderer() {
    return Optional.of(new ExternalNamesRenderer());
  }
}
