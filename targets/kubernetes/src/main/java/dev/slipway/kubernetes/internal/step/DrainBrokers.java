package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.Effect;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.difference.Scaling;
import dev.slipway.kubernetes.internal.step.replica.Transfer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Moves the partitions of brokers that are to be removed to the remaining brokers. */
final class DrainBrokers implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.DRAIN;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    Scaling scaling = difference.scaling();
    return DeploymentSteps.step(
        Kind.DRAIN,
        "brokers",
        scaling.leaving().stream()
            .map(broker ->
                ChangeItem.of(
                    Action.REMOVE,
                    ChangeSubject.node(
                        difference.rendered().plan(), NodeRole.BROKER, scaling.pod(broker)),
                    ChangeReason.DRAINED.of()))
            .toList());
  }

  @Override
  public Work inspect(ClusterInspection cluster) {
    Scaling scaling = cluster.difference().scaling();
    Transfer transfer =
        !scaling.leaving().isEmpty()
                && cluster.read(NotCompared.Kind.KAFKA, any -> true).isPresent()
            ? check(cluster).transfer()
            : Transfer.NONE;
    return Work.of(changes(cluster.difference()))
        .describing(transfer::describe)
        .and(
            Work.of(
                Kind.DRAIN,
                "removed brokers",
                cluster.recorded(StateField.LEAVING).stream()
                    .filter(
                        broker -> scaling.isRemoved(broker) && !scaling.leaving().contains(broker))
                    .sorted()
                    .map(broker ->
                        ChangeItem.of(
                            Action.REMOVE,
                            ChangeSubject.node(
                                cluster.plan(), NodeRole.BROKER, scaling.pod(broker)),
                            ChangeReason.STILL_REGISTERED.of()))
                    .toList()));
  }

  @Override
  public List<Refusal> refusals(ClusterInspection cluster) {
    // A diff has named the brokers as not compared already.
    return cluster.isKafkaUnreachable() ? List.of() : check(cluster).refusals();
  }

  private record Checked(Transfer transfer, List<Refusal> refusals) {}

  private static Checked check(ClusterInspection cluster) {
    return cluster.once(
        Checked.class,
        () -> {
          AtomicReference<Transfer> found = new AtomicReference<>(Transfer.NONE);
          List<Refusal> refusals =
              Refusal.of(
                  new ChangeSubject.Named("brokers", "Removal of brokers"),
                  () ->
                      found.set(
                          BrokerDecommission.of(cluster.difference(), cluster.context())
                              .check(cluster.brokerVolumes())));
          Transfer transfer = Objects.requireNonNull(found.get());
          transfer.unchecked().ifPresent(text -> cluster.context().tracker().warn("drain", text));
          return new Checked(transfer, refusals);
        });
  }

  /** Admits the removal of the replicas that no longer fit, also from topics that are new. */
  @Override
  public boolean admits(Effect effect, Consent consent) {
    if (!(effect instanceof Effect.Value value)
        || !value.delta().path().equals(Subject.Topic.REPLICAS)) {
      return false;
    }
    Scaling scaling = consent.difference().scaling();
    return consent
        .approved()
        .map(changes ->
            changes.has(Kind.DRAIN)
                && value
                    .delta()
                    .after()
                    .equals(Optional.of(String.valueOf(scaling.desiredReplicas()))))
        .orElseGet(() ->
            !scaling.leaving().isEmpty() || !consent.notes().read(StateField.LEAVING).isEmpty());
  }

  @Override
  public void run(Rollout rollout) {
    if (!rollout.difference().scaling().leaving().isEmpty()) {
      // A drain can take hours.
      EarlyUpdate.run(rollout);
    }
    rollout.decommission().drain();
  }
}
