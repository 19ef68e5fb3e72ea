package dev.slipway.core.planning;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.EntrancePlan.Gate;
import dev.slipway.core.planning.internal.input.ExposedPortRequest;
import dev.slipway.core.planning.internal.input.PlanningContext;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Plans the Services and ports through which external clients reach ports other than the brokers'
 * listeners.
 */
final class ExposedPortPlanner {
  private ExposedPortPlanner() {}

  /** Returns the exposed ports; none on the embedded target, where all ports are reachable. */
  static List<EntrancePlan> exposedPorts(PlanningContext inputs) {
    return inputs.facts() instanceof KubernetesFacts
        ? inputs.exposedPorts().stream().map(ExposedPortPlanner::plan).toList()
        : List.of();
  }

  private static EntrancePlan plan(ExposedPortRequest request) {
    return new EntrancePlan(
        request.name(),
        request.of(),
        request.exposure(),
        request.needs(),
        IntStream.range(0, request.pods().size())
            .mapToObj(ordinal -> endpoint(request, ordinal))
            .toList());
  }

  private static Gate endpoint(ExposedPortRequest request, int ordinal) {
    String pod = request.pods().get(ordinal);
    ExposureNeeds needs = request.needs();
    OptionalInt dialled = needs.clientPort(ordinal, request.port());
    return new Gate(
        pod,
        needs.serviceType().map(type -> pod + "-" + request.name()),
        request.name().equals(EntrancePlan.JMX) ? dialled.orElse(request.port()) : request.port(),
        dialled);
  }
}
