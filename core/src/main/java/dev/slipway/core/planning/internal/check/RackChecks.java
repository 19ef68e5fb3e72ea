package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.layout.Racks;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.util.Optional;

/** Checks that Kafka knows the zones of its brokers. */
final class RackChecks {
  private RackChecks() {}

  static void run(PlanningContext inputs, ProblemList problems) {
    KafkaSpec kafka = inputs.spec().kafka();
    if (kafka.rackLabel().isPresent()) {
      Optional.ofNullable(kafka.settings().get(Racks.SETTING))
          .ifPresent(rack ->
              problems.error(
                  ProblemCode.SETTING_OWNED,
                  "kafka.settings[" + Racks.SETTING + "]",
                  rack,
                  "The setting conflicts with "
                      + Option.RACK_LABEL
                      + ", which gives each broker the rack of its Kubernetes node.",
                  "leave out the setting or " + Option.RACK_LABEL));
    } else if (inputs.facts() instanceof KubernetesFacts && kafka.brokers() > 1) {
      kafka
          .placement()
          .spread()
          .filter(spread -> spread.topologyKey().endsWith("/zone"))
          .ifPresent(spread ->
              problems.warning(
                  ProblemCode.ZONES_WITHOUT_RACKS,
                  "kafka.placement.spread",
                  spread.topologyKey(),
                  "The brokers are spread over zones but have no broker.rack, so all replicas"
                      + " of a partition can be in one zone.",
                  spread.topologyKey().equals(Racks.ZONE)
                      ? "use " + Option.ZONES_AS_RACKS
                      : "use " + Option.RACK_LABEL.with(spread.topologyKey())));
    }
  }
}
