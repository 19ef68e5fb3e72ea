package dev.slipway.core.planning;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.MeshRules;
import dev.slipway.core.model.MeshRules.Outsiders;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerPlan.Audience;
import dev.slipway.core.plan.MeshPlan;
import dev.slipway.core.plan.MonitoringPlan;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.quorum.ZooKeeperServerPlanner;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Plans which ports of the cluster are excluded from the service mesh, or accept plaintext in it.
 */
final class MeshPlanner {
  private MeshPlanner() {}

  static Optional<MeshPlan> plan(
      PlanningContext inputs,
      List<ListenerPlan> listeners,
      Optional<MonitoringPlan> monitoring,
      List<EntrancePlan> exposedPorts) {
    return inputs
        .mesh()
        .map(mesh -> {
          List<Integer> external =
              Stream.of(
                      listeners.stream()
                          .filter(listener -> listener.audience() == Audience.OUTSIDERS)
                          .filter(listener -> !listener.forwarded())
                          .map(ListenerPlan::port),
                      externallyScrapedPorts(inputs, monitoring),
                      exposedPorts.stream()
                          .filter(exposedPort -> !exposedPort.needs().forwarded())
                          .flatMap(exposedPort -> exposedPort.gates().stream())
                          .map(EntrancePlan.Gate::port))
                  .flatMap(ports -> ports)
                  .distinct()
                  .toList();
          MeshRules rules = inputs.rules().orElseThrow();
          boolean excluded = rules.outsiders() == Outsiders.PORT_EXCLUDED;
          return new MeshPlan(
              mesh,
              rules,
              excluded ? external : List.of(),
              excluded ? List.of() : external,
              ZooKeeperServerPlanner.bindsAllAddresses(inputs),
              inputs.facts() instanceof KubernetesFacts facts ? facts.servedKinds() : Set.of());
        });
  }

  private static Stream<Integer> externallyScrapedPorts(
      PlanningContext inputs, Optional<MonitoringPlan> monitoring) {
    return monitoring
        .filter(plan -> inputs.monitoring().map(MonitoringSpec::scrapedFromOutside).orElse(false))
        .stream()
        .flatMap(plan -> plan.targets().stream())
        .map(target -> target.endpoint().port())
        .distinct();
  }
}
