package dev.slipway.kubernetes.internal.step.planning;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.image.KafkaImage;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Divides an upgrade of Kafka with ZooKeeper into two stages. In the first, brokers of both
 * versions run side by side, which requires that all use the older protocol. In the second, they
 * restart with the newer protocol. The specification that was deployed last determines the stage.
 */
final class Upgrade implements StagedChange {

  /** Returns the specification of the first stage, or the given one if a single stage is enough. */
  static ClusterSpec firstStage(ClusterSpec wanted, Optional<ClusterSpec> deployed) {
    if (wanted.quorum() instanceof KraftSpec || wanted.quorum() instanceof CombinedKraft) {
      return wanted;
    }
    Optional<BrokerProtocol> next = ProtocolSetting.effective(wanted.kafka());
    return deployed
        .flatMap(before -> ProtocolSetting.effective(before.kafka()))
        .filter(before -> next.isPresent() && before.compareTo(next.get()) < 0)
        .map(before -> withProtocol(wanted, before))
        .orElse(wanted);
  }

  /**
   * Keeps brokers with ZooKeeper at the specified protocol if they get an image of a later version.
   */
  static ClusterSpec withSpecifiedProtocol(ClusterSpec wanted, Optional<ClusterSpec> deployed) {
    Optional<BrokerProtocol> specified = ProtocolSetting.effective(wanted.kafka());
    boolean wouldRise =
        !(wanted.quorum() instanceof KraftSpec || wanted.quorum() instanceof CombinedKraft)
            && exceedsProtocol(wanted.kafka())
            && deployed.filter(before -> !exceedsProtocol(before.kafka())).isPresent();
    return wouldRise ? withProtocol(wanted, specified.orElseThrow()) : wanted;
  }

  private static boolean exceedsProtocol(KafkaSpec kafka) {
    return !kafka.settings().containsKey(ProtocolSetting.NAME)
        && kafka
            .image()
            .flatMap(KafkaImage::version)
            .flatMap(tagged ->
                ProtocolSetting.effective(kafka)
                    .filter(specified -> specified.compareTo(tagged) < 0))
            .isPresent();
  }

  private static ClusterSpec withProtocol(ClusterSpec spec, BrokerProtocol protocol) {
    return spec.toBuilder()
        .kafka(spec.kafka().toBuilder().setting(ProtocolSetting.NAME, protocol.toString()).build())
        .build();
  }

  @Override
  public List<Stage> remainingStages(
      ClusterSpec goal, KubernetesFacts facts, Optional<ClusterSpec> completed) {
    String version = goal.kafka().version();
    if (firstStage(goal, facts.deployed()).equals(goal)
        || completed.filter(stage -> stage.kafka().version().equals(version)).isPresent()) {
      return List.of();
    }
    ChangeItem restart =
        ChangeItem.of(
            Action.RESTART, ChangeSubject.Part.BROKERS, ChangeReason.NEW_PROTOCOL.of(version));
    return List.of(
        new Stage(
            spec -> firstStage(spec, facts.deployed()),
            List.of(new ChangeStep(Step.Kind.FINISH, "the upgrade", List.of(restart))),
            Map.of(
                "upgrade",
                "every broker runs Kafka "
                    + version
                    + "; they restart once more, to use its protocol"),
            false,
            Set.of(NodeRole.BROKER),
            List.of(ChangeRisk.ofChanges(RiskCode.FINALIZED_UPGRADE, List.of(restart)))),
        Stage.last());
  }
}
