package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.PendingUpdate;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StoredApproval;
import dev.slipway.kubernetes.internal.call.state.Unfinished;
import dev.slipway.kubernetes.internal.step.apply.Applier;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Writes the state ConfigMap only while it has the specification that was read. The Lease alone
 * doesn't ensure that, since a process may be paused for longer than its Lease lasts.
 */
public record StateWriter(TargetContext target, Applier applier, ProgressTracker tracker) {
  public static StateWriter of(DeployContext context) {
    return new StateWriter(context.target(), context.applier(), context.tracker());
  }

  /**
   * Applies the configuration objects of a difference, the state first.
   *
   * @param approval the approval that a new state gets
   */
  public void applyObjects(Difference difference, Optional<StoredApproval> approval) {
    List<HasMetadata> others = new ArrayList<>(difference.of(Step.Kind.OBJECTS));
    String cluster = difference.rendered().plan().name();
    Optional<ConfigMap> wanted =
        ExistingObjects.of(others).state(cluster).map(ClusterState::object);
    Optional<ClusterState> read = difference.observed().state(cluster);
    wanted.ifPresent(others::remove);
    if (wanted.isPresent() && read.isPresent()) {
      replace(read.get(), wanted.get());
    } else if (wanted.isPresent()) {
      ConfigMap first = StateCodec.signed(wanted.get());
      StateCodec.set(
          first, StateField.UNFINISHED, Optional.of(Unfinished.ofNewCluster(false, approval)));
      applier.apply(List.of(first));
    }
    applier.apply(others);
  }

  /** Replaces the state that was read. Its fields may have changed since. */
  public void replace(ClusterState read, ConfigMap wanted) {
    ClusterRef cluster = target.cluster();
    StateStore store = target.state();
    // A conflict may also follow a lost response, or a change of annotations.
    List<String> expected = List.of(read.digest(), StateCodec.read(wanted).digest());
    do {
      ClusterState present = store.state().orElseThrow(cluster::notFound);
      if (!expected.contains(present.digest())) {
        break;
      }
      if (store.replace(
          () ->
              applier
                  .applyAt(
                      withPendingUpdates(StateCodec.signed(wanted), present), present.version())
                  .map(ConfigMap.class::cast))) {
        return;
      }
    } while (!tracker.deadline().passed());
    throw new ApplyException(
        FailureCode.CONCURRENT_CHANGE,
        cluster.prefix()
            + "another caller has changed the specification meanwhile, so the specification of this call was not stored\n  fix: repeat the call");
  }

  /** Adds the updates that an earlier apply has stored, since this one would remove them. */
  private static ConfigMap withPendingUpdates(ConfigMap wanted, ClusterState present) {
    PendingUpdate pending = present.read(StateField.PENDING);
    if (StateCodec.read(wanted).read(StateField.PENDING).isEmpty()
        && StateCodec.fits(StateField.PENDING, pending)) {
      StateCodec.set(wanted, StateField.PENDING, pending);
    }
    return wanted;
  }
}
