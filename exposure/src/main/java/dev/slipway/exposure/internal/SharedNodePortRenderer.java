package dev.slipway.exposure.internal;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.exposure.Exposures;
import dev.slipway.exposure.SharedNodePort;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.ExposureRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.WorkloadContribution;
import java.util.Map;
import java.util.stream.Stream;

/** Renders one Service of type NodePort that forwards to the broker on the same Kubernetes node. */
public final class SharedNodePortRenderer implements ExposureRenderer<SharedNodePort> {

  @Override
  public Class<SharedNodePort> specType() {
    return SharedNodePort.class;
  }

  @Override
  public Map<String, SharedNodePort> words() {
    return Map.of(Option.SHARED_NODE_PORT.toString(), Exposures.sharedNodePort());
  }

  @Override
  public Contribution contribute(
      SharedNodePort exposure, ListenerPlan listener, RenderContext context) {
    WorkloadContribution.Builder brokers =
        WorkloadContribution.builder().apart(NodeAffinities.LABEL);
    listener.allotment().orElseThrow().needs().machineLabels().forEach(brokers::machineLabel);
    return Contribution.of(
            Stream.of(PodServices.of(listener, context).local(PodServices.NODE_PORT)))
        .with(NodeRole.BROKER, brokers.build());
  }
}
