package dev.slipway.kubernetes.internal.call.write;

import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.change.risk.RiskRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the effects of a request to Kafka, by the rules that also rate a diff. */
final class KafkaEffects {

  private KafkaEffects() {}

  static List<Effect> of(KafkaWrite write) {
    return switch (write.kind()) {
      case VALUES -> ofValues(write);
      case FEATURES, UNCLEAN_ELECTION, ZNODES, GROUP_OFFSETS, CLIENT_SETTINGS ->
          List.of(new Effect.Operation(write.kind()));
      case ROLES -> List.of();
    };
  }

  private static List<Effect> ofValues(KafkaWrite write) {
    Map<List<Object>, Delta> effective = new HashMap<>();
    write
        .effective()
        .forEach(change -> effective.put(List.of(change.subject(), change.path()), change));

    List<Effect> effects = new ArrayList<>();
    for (Delta delta : write.deltas()) {
      Delta known = effective.remove(List.of(delta.subject(), delta.path()));
      of(known == null ? new Effect.Value(delta, risks(delta)) : rated(known, delta.after()))
          .forEach(effects::add);
    }
    // The other deletions concern settings that had no value of their own when they were compared.
    effective.values().forEach(known -> of(rated(known, Optional.empty())).forEach(effects::add));
    return effects;
  }

  /** Returns a written value with the risk that follows from the effective values. */
  private static Effect.Value rated(Delta effective, Optional<String> written) {
    return new Effect.Value(
        new Delta(
            effective.subject(), effective.path(), effective.before(), written, effective.reason()),
        Retentions.deletesRecords(effective) ? Set.of(RiskCode.DELETED_RECORDS) : Set.of());
  }

  private static Stream<Effect> of(Effect.Value value) {
    Delta delta = value.delta();
    return value.deletesTopic()
            || value.deletesAccess()
            || (!value.risks().isEmpty() && !followsBrokers(delta))
        ? Stream.of(value)
        : Stream.empty();
  }

  /** Returns the risks of a change. A number that wasn't read is assumed to be the worst one. */
  private static Set<RiskCode> risks(Delta delta) {
    Optional<String> before = delta.before();
    if (before.isEmpty() && delta.subject() instanceof Subject.Topic) {
      before =
          switch (delta.path()) {
            case Subject.Topic.PARTITIONS -> Optional.of("0");
            case Subject.Topic.REPLICAS -> Optional.of(String.valueOf(Short.MAX_VALUE));
            default -> before;
          };
    }
    return Set.copyOf(
        RiskRules.of(
                List.of(
                    new Delta(
                        delta.subject(), delta.path(), before, delta.after(), delta.reason())))
            .keySet());
  }

  /**
   * Checks for a change of the probe topic, or of the replicas of Kafka's internal topics. No
   * specification has them: they follow from the number of brokers.
   */
  private static boolean followsBrokers(Delta delta) {
    return delta.subject() instanceof Subject.Topic topic
        && (topic.name().equals(ClusterPlan.PROBE_TOPIC)
            || (PartitionReplicas.OF_KAFKA.containsKey(topic.name())
                && Set.of(Subject.Topic.REPLICAS, "min.insync.replicas").contains(delta.path())));
  }
}
