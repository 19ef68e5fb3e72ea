package dev.slipway.mesh.istio.internal;

import dev.slipway.core.model.SpecKind;
import dev.slipway.mesh.istio.Istio;

/** Registers the JSON name of {@link Istio}. Loaded by {@link java.util.ServiceLoader}. */
public final class IstioKind implements SpecKind {
  /** Creates a provider; called by {@link java.util.ServiceLoader}. */
  public IstioKind() {}

  @Override
  public String kind() {
    return Istio.KIND;
  }

  @Override
  public Class<?> type() {
    return Istio.class;
  }
}
