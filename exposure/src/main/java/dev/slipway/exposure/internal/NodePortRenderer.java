package dev.slipway.exposure.internal;

import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.exposure.Exposures;
import dev.slipway.exposure.NodePortPerBroker;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.ExposureRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import java.util.Map;

/** Renders a Service of type NodePort for each broker. */
public final class NodePortRenderer implements ExposureRenderer<NodePortPerBroker> {

  @Override
  public Class<NodePortPerBroker> specType() {
    return NodePortPerBroker.class;
  }

  @Override
  public Map<String, NodePortPerBroker> words() {
    return Map.of("nodePortPerBroker()", Exposures.nodePortPerBroker());
  }

  @Override
  public Contribution contribute(
      NodePortPerBroker exposure, ListenerPlan listener, RenderContext context) {
    return PodServices.of(listener, context).forEach(PodServices.NODE_PORT);
  }

  @Override
  public Contribution open(
      NodePortPerBroker exposure, EntrancePlan exposedPort, RenderContext context) {
    return PodServices.of(exposedPort, context).forEach(PodServices.NODE_PORT);
  }
}
