package dev.slipway.exposure.internal;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.exposure.Exposures;
import dev.slipway.exposure.NodePortPerBroker;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.ExposureRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.Service;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Renders a Service of type NodePort for each broker, and the bootstrap Service. */
public final class NodePortRenderer implements ExposureRenderer<NodePortPerBroker> {

  @Override
  public Class<NodePortPerBroker> specType() {
    return NodePortPerBroker.class;
  }

  @Override
  public Map<String, NodePortPerBroker> words() {
    return Map.of(Option.NODE_PORT_PER_BROKER.toString(), Exposures.nodePortPerBroker());
  }

  @Override
  public Contribution contribute(
      NodePortPerBroker exposure, ListenerPlan listener, RenderContext context) {
    PodServices services = PodServices.of(listener, context);
    Allotment given = listener.allotment().orElseThrow();
    Optional<Service> bootstrap =
        given
            .bootstrap()
            .map(planned ->
                services.bootstrap(
                    PodServices.NODE_PORT,
                    planned.service(),
                    given.needs().bootstrapNodePort().orElseThrow()));
    return Contribution.of(
        Stream.concat(
            bootstrap.stream(), services.forEach(PodServices.NODE_PORT).objects().stream()));
  }

  @Override
  public Contribution open(
      NodePortPerBroker exposure, EntrancePlan exposedPort, RenderContext context) {
    return PodServices.of(exposedPort, context).forEach(PodServices.NODE_PORT);
  }
}
