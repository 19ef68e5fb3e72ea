package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.change.ChangedDefaults;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.util.List;

/**
 * Checks that a running cluster isn't downgraded to a version that can't read its metadata, and
 * names the defaults that another version changes.
 */
final class UpgradeChecks {
  private UpgradeChecks() {}

  static void run(PlanningContext inputs, List<BrokerPlan> brokers, ProblemList problems) {
    if (inputs.former().isPresent() && !brokers.isEmpty()) {
      ChangedDefaults.between(
              inputs.former().get().kafka(),
              inputs.spec().kafka(),
              brokers.get(0).config().values().keySet())
          .warning()
          .ifPresent(problems::add);
    }
    if (inputs.facts() instanceof KubernetesFacts facts) {
      facts
          .metadataProtocol()
          .or(() ->
              facts.deployed().flatMap(deployed -> ProtocolSetting.effective(deployed.kafka())))
          .ifPresent(before -> compare(inputs.spec().kafka(), before, problems));
    }
  }

  private static void compare(KafkaSpec wanted, BrokerProtocol before, ProblemList problems) {
    if (ProtocolSetting.effective(wanted).filter(next -> next.compareTo(before) < 0).isEmpty()) {
      return;
    }
    String held = wanted.settings().get(ProtocolSetting.NAME);
    problems.error(
        ProblemCode.VERSION_BEFORE_DATA,
        held == null ? "kafka.version" : "kafka.settings[" + ProtocolSetting.NAME + "]",
        held == null ? wanted.version() : held,
        "Kafka can't be downgraded to "
            + PrintableText.of(held == null ? wanted.version() : held)
            + ", since the metadata of the existing brokers has version "
            + before
            + ".",
        "use " + before + " or later, or back up the cluster and restore it into a second cluster");
  }
}
