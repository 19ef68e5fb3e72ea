package dev.slipway.exposure.internal;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.advice.Options;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.exposure.Exposures;
import dev.slipway.exposure.GivenAddress;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.ExposureRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import java.util.Map;

/** Renders nothing, because Slipway does not manage these addresses. */
public final class GivenAddressRenderer implements ExposureRenderer<GivenAddress> {

  @Override
  public Class<GivenAddress> specType() {
    return GivenAddress.class;
  }

  @Override
  public Map<String, GivenAddress> words() {
    return Map.of(Option.GIVEN.with(Options.ANY).toString(), Exposures.givenTemplate("{id}"));
  }

  @Override
  public Contribution contribute(
      GivenAddress exposure, ListenerPlan listener, RenderContext context) {
    return Contribution.none();
  }

  @Override
  public Contribution open(GivenAddress exposure, EntrancePlan exposedPort, RenderContext context) {
    return Contribution.none();
  }
}
