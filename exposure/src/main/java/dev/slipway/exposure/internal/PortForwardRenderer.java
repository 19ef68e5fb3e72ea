package dev.slipway.exposure.internal;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.exposure.Exposures;
import dev.slipway.exposure.PortForward;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.ExposureRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import java.util.Map;

/** Renders nothing, because the forwarded ports are opened on the caller's machine. */
public final class PortForwardRenderer implements ExposureRenderer<PortForward> {

  @Override
  public Class<PortForward> specType() {
    return PortForward.class;
  }

  @Override
  public Map<String, PortForward> words() {
    return Map.of(Option.PORT_FORWARD.toString(), Exposures.portForward());
  }

  @Override
  public Contribution contribute(
      PortForward exposure, ListenerPlan listener, RenderContext context) {
    return Contribution.none();
  }

  @Override
  public Contribution open(PortForward exposure, EntrancePlan exposedPort, RenderContext context) {
    return Contribution.none();
  }
}
