package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.NodeConfig;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Checks the numbers of replicas and of in-sync replicas, for the defaults and for every topic. */
public final class ReplicationChecks {
  private static final String DEFAULT = "default.replication.factor";
  private static final String OFFSETS = "offsets.topic.replication.factor";
  private static final String TRANSACTIONS = "transaction.state.log.replication.factor";
  private static final String MIN_ISR = "min.insync.replicas";

  private final int brokers;
  private final Severity productionSeverity;
  private final NodeConfig config;
  private final ProblemList problems;

  private ReplicationChecks(PlanningContext inputs, NodeConfig config, ProblemList problems) {
    this.brokers = inputs.brokers();
    this.productionSeverity = inputs.productionSeverity();
    this.config = config;
    this.problems = problems;
  }

  static void run(PlanningContext inputs, List<BrokerPlan> brokers, ProblemList problems) {
    // Only addresses differ between brokers.
    ReplicationChecks checks = new ReplicationChecks(inputs, brokers.get(0).config(), problems);
    checks.checkReplicas(DEFAULT);
    checks.checkReplicas(OFFSETS);
    checks.checkReplicas(TRANSACTIONS);
    checks.checkReplicas("share.coordinator.state.topic.replication.factor");
    checks.checkInSync(DEFAULT, MIN_ISR);
    checks.checkInSync(TRANSACTIONS, "transaction.state.log.min.isr");
    // If both factors are equal, one report of the common minimum is enough.
    if (!checks.config.value(OFFSETS).equals(checks.config.value(DEFAULT))) {
      checks.checkInSync(OFFSETS, MIN_ISR);
    }
    inputs.spec().kafka().topics().forEach(checks::checkTopic);
  }

  private void checkReplicas(String key) {
    number(config.value(key))
        .ifPresent(
            replicas -> checkReplicas(productionSeverity, "kafka.settings[" + key + "]", replicas));
  }

  private void checkInSync(String replicasKey, String inSyncKey) {
    OptionalInt replicas = number(config.value(replicasKey));
    OptionalInt inSync = number(config.value(inSyncKey));
    if (replicas.isPresent() && inSync.isPresent()) {
      checkInSync(
          "kafka.settings[" + inSyncKey + "]",
          inSyncKey,
          inSync.getAsInt(),
          replicas.getAsInt(),
          replicasKey);
    }
  }

  private void checkTopic(TopicSpec topic) {
    String place = "kafka.topics[" + topic.name() + "]";
    OptionalInt replicas =
        topic.replicas().isPresent() ? topic.replicas() : number(config.value(DEFAULT));
    if (replicas.isEmpty()) {
      checkDefaultIsNumber(topic);
      return;
    }
    if (topic.replicas().isPresent()) {
      // The start would fail, since it creates the topic.
      checkReplicas(Severity.ERROR, place + ".replicas", replicas.getAsInt());
    }
    String own = topic.settings().get(MIN_ISR);
    if (own != null) {
      number(Optional.of(own))
          .ifPresent(inSync ->
              checkInSync(
                  place + ".settings[" + MIN_ISR + "]",
                  MIN_ISR,
                  inSync,
                  replicas.getAsInt(),
                  "replicas"));
    } else if (topic.replicas().isPresent()) {
      number(config.value(MIN_ISR))
          .ifPresent(inSync ->
              checkInSync(place + ".replicas", MIN_ISR, inSync, replicas.getAsInt(), "replicas"));
    }
  }

  private void checkReplicas(Severity severity, String place, int replicas) {
    if (replicas > brokers) {
      problems.add(
          severity,
          ProblemCode.REPLICATION_ABOVE_BROKERS,
          place,
          replicas,
          "<= " + brokers + ", the number of brokers",
          "add brokers, or use a replication factor of at most " + brokers);
    }
  }

  /** Reports a default that refers to a configuration provider, since only Kafka can resolve it. */
  private void checkDefaultIsNumber(TopicSpec topic) {
    config
        .value(DEFAULT)
        .filter(value -> value.contains("${"))
        .ifPresent(value ->
            problems.error(
                ProblemCode.SETTING_VALUE,
                "kafka.settings[" + DEFAULT + "]",
                value,
                "a number, since topic "
                    + PrintableText.of(topic.name())
                    + " takes its replication factor from this setting",
                "set a number, or set " + Option.REPLICAS + " for the topic"));
  }

  private void checkInSync(
      String place, String inSyncKey, int inSync, int replicas, String replicasKey) {
    // With one replica, Kafka requires only that one (Partition.effectiveMinIsr).
    if (inSync >= replicas && replicas > 1) {
      problems.add(
          productionSeverity,
          ProblemCode.MIN_ISR_BLOCKS_RESTART,
          place,
          inSyncKey + " " + inSync + " of " + replicas + " replicas",
          inSyncKey
              + " is "
              + inSync
              + " with "
              + replicas
              + " replicas, so producers with acks=all fail while one broker restarts.",
          "raise "
              + replicasKey
              + " to "
              + (inSync + 1L)
              + (replicas == 2
                  ? ". If you accept that one failed broker can lose"
                      + " acknowledged records, you can instead"
                  : ", or")
              + " lower "
              + inSyncKey
              + " to "
              + (replicas - 1));
    }
  }

  /** Returns the value as a number; empty if it isn't one, which other checks report. */
  private static OptionalInt number(Optional<String> value) {
    try {
      return value.isPresent()
          ? OptionalInt.of(Integer.parseInt(value.get().strip()))
          : OptionalInt.empty();
    } catch (NumberFormatException e) {
      return OptionalInt.empty();
    }
  }
}
