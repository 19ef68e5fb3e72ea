package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.session.HeldUpgrade;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.step.SecurityUpdater;
import dev.slipway.kubernetes.internal.step.apply.NodeRacks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Does the recurring work of a running cluster from its stored plan, while it holds the Lease. */
public final class Maintenance {

  private Maintenance() {}

  /** Returns the changes that were made. */
  public static ChangeSet run(TargetContext target) {
    // A missing cluster, or a copy of another one, gets no Lease.
    ClusterSpec unused =
        new StateReader(target).spec(target.cluster()).orElseThrow(target.cluster()::notFound);
    ProgressTracker tracker = target.begin();
    return Call.withPlan(
        target,
        target.request(Call.MAINTENANCE),
        tracker,
        (call, plan) -> run(call, plan, tracker));
  }

  private static ChangeSet run(TargetContext target, ClusterPlan plan, ProgressTracker tracker) {
    tracker.beginAnew();
    try (RequestExecutor requests = new RequestExecutor();
        KubernetesAccess access = new KubernetesAccess(target, plan)) {
      List<ChangeItem> credentials = new ArrayList<>();
      Consumer<ClusterPlan> renew =
          next ->
              SecurityUpdater.of(target, next, tracker)
                  .ifPresent(security -> credentials.addAll(security.renewDue(access)));
      renew.accept(plan);
      Optional<NodeRacks> racks = NodeRacks.of(target, plan);
      List<ChangeItem> ofRacks = new ArrayList<>();
      racks.map(NodeRacks::changes).ifPresent(ofRacks::addAll);
      racks.map(NodeRacks::refusals).ifPresent(ofRacks::addAll);
      racks.ifPresent(NodeRacks::update);
      List<ChangeItem> addresses = new AddressUpdate(target, access, requests, tracker).run(renew);
      return ChangeSet.of(
              Stream.of(
                      new ChangeStep(Step.Kind.CREDENTIALS, "", credentials),
                      new ChangeStep(Step.Kind.OBJECTS, "for racks", ofRacks),
                      new ChangeStep(Step.Kind.ADVERTISE, "brokers", addresses))
                  .filter(step -> !step.changes().isEmpty())
                  .toList())
          .withWarnings(HeldUpgrade.after(target.skipped().after(List.of()), target));
    }
  }
}
