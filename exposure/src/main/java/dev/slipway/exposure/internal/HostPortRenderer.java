package dev.slipway.exposure.internal;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.exposure.Exposures;
import dev.slipway.exposure.HostPort;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.ExposureRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.WorkloadContribution;
import java.util.Map;

/**
 * Adds a host port for the listener to the broker pods, and places each broker on its own
 * Kubernetes node.
 */
public final class HostPortRenderer implements ExposureRenderer<HostPort> {

  @Override
  public Class<HostPort> specType() {
    return HostPort.class;
  }

  @Override
  public Map<String, HostPort> words() {
    return Map.of(Option.HOST_PORT.toString(), Exposures.hostPort());
  }

  @Override
  public Contribution contribute(HostPort exposure, ListenerPlan listener, RenderContext context) {
    int port = listener.allotment().orElseThrow().shares().get(0).port().orElseThrow();
    return Contribution.none()
        .with(
            NodeRole.BROKER,
            WorkloadContribution.builder()
                .hostPort(portName(listener, context), port)
                .apart(NodeAffinities.LABEL)
                .build());
  }

  private static String portName(ListenerPlan listener, RenderContext context) {
    return context.plan().workload(NodeRole.BROKER).orElseThrow().ports().stream()
        .filter(port -> port.number() == listener.port())
        .map(PortPlan::name)
        .findFirst()
        .orElseThrow();
  }
}
