package dev.slipway.kubernetes.internal.call;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.session.Failures;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.LastFailure;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.Request;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** A {@link Call} that holds the Lease: the state under it, and the only access that may write. */
public final class Locked {
  private final Request request;
  private final ClusterLease lease;
  private final Function<Request, TargetContext> admitted;

  Locked(Request request, ClusterLease lease, Function<Request, TargetContext> admitted) {
    this.request = request;
    this.lease = lease;
    this.admitted = admitted;
  }

  /** Returns the request with which the call has begun. */
  public Request request() {
    return request;
  }

  /** Returns the context that makes the changes of that request. */
  public TargetContext target() {
    return target(request);
  }

  /**
   * Returns the context for a request whose scope or consent follows from what was read under the
   * Lease.
   */
  public TargetContext target(Request completed) {
    return admitted.apply(completed);
  }

  /** Returns the stored state; empty if the cluster has none. */
  public Optional<ClusterState> state() {
    return target().state().state();
  }

  /** Returns the stored plan of a cluster that has to exist. */
  public ClusterPlan plan() {
    TargetContext target = target();
    return new StateReader(target).plan(state().orElseThrow(target.cluster()::notFound));
  }

  /** Writes the remaining steps into the Lease, for the next process if this one is killed. */
  public void recordSteps(List<String> remaining) {
    lease.recordSteps(remaining);
  }

  /** Sets an action that follows each regular renewal at which other callers wait. */
  public void ifOthersWait(Runnable action) {
    lease.ifOthersWait(action);
  }

  /** Stores a failure in the state, unless the API server can't be expected to respond. */
  public void recordFailure(RuntimeException thrown) {
    TargetContext target = target();
    if (!lease.isHeld()
        || !(Failures.translate(target.cluster(), thrown) instanceof ProvisioningException failure)
        || Set.of(FailureCode.INTERRUPTED, FailureCode.API_SERVER_ERROR).contains(failure.code())) {
      return;
    }
    try {
      StateStore store = target.state();
      store
          .refresh()
          .ifPresent(state ->
              store.write(
                  StateField.FAILURE,
                  Optional.of(
                      LastFailure.of(failure, lease.remainingSteps(), state, Instant.now()))));
    } catch (KubernetesClientException e) {
      thrown.addSuppressed(e);
    }
  }
}
