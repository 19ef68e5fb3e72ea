package dev.slipway.exposure.internal;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.exposure.ClusterIpPerBroker;
import dev.slipway.exposure.Exposures;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.ExposureRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import java.util.Map;

/** Renders a Service of type ClusterIP for each broker. */
public final class ClusterIpRenderer implements ExposureRenderer<ClusterIpPerBroker> {

  @Override
  public Class<ClusterIpPerBroker> specType() {
    return ClusterIpPerBroker.class;
  }

  @Override
  public Map<String, ClusterIpPerBroker> words() {
    return Map.of(Option.CLUSTER_IP_PER_BROKER.toString(), Exposures.clusterIpPerBroker());
  }

  @Override
  public Contribution contribute(
      ClusterIpPerBroker exposure, ListenerPlan listener, RenderContext context) {
    return PodServices.of(listener, context).forEach(PodServices.CLUSTER_IP);
  }

  @Override
  public Contribution open(
      ClusterIpPerBroker exposure, EntrancePlan exposedPort, RenderContext context) {
    return PodServices.of(exposedPort, context).forEach(PodServices.CLUSTER_IP);
  }
}
