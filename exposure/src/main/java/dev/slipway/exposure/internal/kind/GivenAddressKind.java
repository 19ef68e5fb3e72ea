package dev.slipway.exposure.internal.kind;

import dev.slipway.exposure.GivenAddress;
import dev.slipway.exposure.internal.GivenAddressRenderer;
import java.util.Optional;

/** Registers the JSON name and the renderer of {@link GivenAddress}. */
public final class GivenAddressKind extends ExposureKind {
  /** Creates a provider; called by {@link java.util.ServiceLoader}. */
  public GivenAddressKind() {
    super(GivenAddress.KIND, GivenAddress.class);
  }

  @Override
  public Optional<Object> exposureRenderer() {
    return Optional.of(new GivenAddressRenderer());
  }
}
