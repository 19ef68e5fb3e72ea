package dev.slipway.it.contribution;

import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.SpecKind;

/** Registers the JSON name of an exposure of these tests. */
abstract class FixtureKind implements SpecKind {
  private final String kind;
  private final Class<? extends ExposureSpec> type;

  FixtureKind(String kind, Class<? extends ExposureSpec> type) {
    this.kind = kind;
    this.type = type;
  }

  @Override
  public final String kind() {
    return kind;
  }

  @Override
  public final Class<?> type() {
    return type;
  }
}
