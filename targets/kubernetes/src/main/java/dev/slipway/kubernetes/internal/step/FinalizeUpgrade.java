package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.ClusterAdmin.FeatureChange;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.FeatureVersion;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.call.write.Effect;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.step.setting.RunningVersions;
import java.util.Optional;

/** Raises the feature versions of a KRaft cluster, unless the target holds before that. */
final class FinalizeUpgrade implements DeploymentStep {

  @Override
  public Kind kind() {
    return Kind.FINALIZE;
  }

  private static boolean holds(DeployContext context) {
    return context.target().options().transition().holdsBeforeFinalizing();
  }

  /** Returns the change of the features of a cluster that has KRaft or gets it. */
  @Override
  public Work inspect(ClusterInspection cluster) {
    ClusterPlan goal = cluster.goal();
    Optional<BrokerProtocol> next = ProtocolSetting.effective(goal.spec().kafka());
    if (holds(cluster.context())
        || !(goal.quorum() instanceof QuorumPlan.Kraft)
        || next.isEmpty()) {
      return Work.NONE;
    }
    Optional<String> used =
        cluster
            .read(
                NotCompared.Kind.VERSIONS,
                admin ->
                    RunningVersions.unfinalized(goal, admin, cluster.difference().changesImage()))
            .flatMap(reported -> reported.map(BrokerProtocol::toString))
            .or(() -> recorded(cluster, next.get()));
    return Work.of(
            Kind.FINALIZE,
            "the upgrade",
            used.stream()
                .map(version ->
                    ChangeItem.of(
                        Action.PATCH,
                        ChangeSubject.Part.FEATURES,
                        ChangeReason.OTHER_FEATURES.of(version, next.get()),
                        ChangeReason.CAN_BE_HELD.of()))
                .toList())
        .withRisk(Kind.FINALIZE, RiskCode.FINALIZED_UPGRADE);
  }

  /** Returns the version of the features according to the state, if it is below another one. */
  private static Optional<String> recorded(ClusterInspection cluster, BrokerProtocol next) {
    Optional<FeatureVersion> recorded = cluster.recorded(StateField.FEATURES);
    return recorded.filter(FeatureVersion::isPending).isPresent()
        ? Optional.of("unknown")
        : recorded
            .map(FeatureVersion::version)
            .or(() ->
                cluster
                    .deployed()
                    .flatMap(before -> ProtocolSetting.effective(before.spec().kafka())))
            .filter(used -> next.compareTo(used) > 0)
            .map(BrokerProtocol::toString);
  }

  @Override
  public boolean admits(Effect effect, Consent consent) {
    return Acceptance.of(KafkaWrite.Kind.FEATURES).covers(effect)
        && consent
            .approved()
            .map(changes ->
                !consent.difference().hasData()
                    || changes.hasAny(RiskCode.FINALIZED_UPGRADE, RiskCode.FINALIZED_MIGRATION))
            .orElse(consent.finalizes());
  }

  @Override
  public void run(Rollout rollout) {
    if (rollout.plan().quorum() instanceof QuorumPlan.Kraft) {
      rollout.withAllBrokers(admin -> finishUpgrade(rollout, admin));
    }
  }

  /**
   * Enables the features of the specified version, and of no later one. They are recorded first,
   * since they can't be disabled again.
   */
  private static void finishUpgrade(Rollout rollout, ClusterAdmin admin) {
    ClusterPlan plan = rollout.access().plan();
    ProgressTracker tracker = rollout.context().tracker();
    StateStore notes = rollout.annotations();
    boolean holdsBeforeFinalizing = holds(rollout.context());
    Optional<BrokerProtocol> specified = ProtocolSetting.effective(plan.spec().kafka());
    if (holdsBeforeFinalizing && notes.read(StateField.FEATURES).isEmpty()) {
      // The state of the cluster was deleted, and with it the record of its features.
      RunningVersions.unfinalized(plan, admin, false)
          .ifPresent(used -> {
            notes.write(StateField.FEATURES, Optional.of(FeatureVersion.enabled(used)));
            recordHold(plan, true, notes);
            ReleaseVersion.write(rollout.context().writer(), plan, used);
          });
    }
    if (holdsBeforeFinalizing || specified.isEmpty()) {
      return;
    }
    Optional<FeatureVersion> next = features(plan.spec());
    FeatureChange change =
        admin.finishUpgrade(
            specified.get(),
            tracker.left(),
            () ->
                notes.write(
                    StateField.FEATURES, Optional.of(new FeatureVersion(specified.get(), true))));
    if (change.refused().isPresent()) {
      tracker.report(
          "upgrade", "the cluster keeps its feature versions: " + change.refused().get());
      return;
    }
    notes.write(StateField.FEATURES, next);
    if (!change.raised().isEmpty()) {
      ReleaseVersion.write(rollout.context().writer(), plan, specified.get());
      tracker.report(
          "upgrade", "the feature versions are raised to " + String.join(", ", change.raised()));
    }
  }

  /**
   * Records the features that a cluster uses before it is changed. They may not be recorded yet if
   * the cluster was created by {@code kubectl}, or by a deployment that was interrupted.
   */
  static void recordFeatures(ClusterSpec deployed, StateStore notes) {
    if (notes.read(StateField.FEATURES).isEmpty()) {
      notes.write(StateField.FEATURES, features(deployed));
    }
  }

  /** Stores whether a deployment leaves an upgrade or a migration before its finalization. */
  static void recordHold(ClusterPlan plan, boolean holds, StateStore notes) {
    KafkaSpec kafka = plan.spec().kafka();
    Optional<FeatureVersion> used = notes.read(StateField.FEATURES);
    boolean isUnfinalized =
        plan.spec().migration().isPresent()
            || (plan.quorum() instanceof QuorumPlan.Kraft
                ? used.flatMap(features ->
                        ProtocolSetting.effective(kafka)
                            .filter(specified -> !specified.equals(features.version())))
                    .isPresent()
                : !ProtocolSetting.effective(kafka).equals(BrokerProtocol.of(kafka.version())));
    notes.write(StateField.HELD, holds && isUnfinalized);
  }

  private static Optional<FeatureVersion> features(ClusterSpec spec) {
    return ProtocolSetting.effective(spec.kafka()).map(FeatureVersion::enabled);
  }
}
