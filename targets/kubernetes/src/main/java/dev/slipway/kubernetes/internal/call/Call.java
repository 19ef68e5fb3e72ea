package dev.slipway.kubernetes.internal.call;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.write.Request;
import dev.slipway.kubernetes.internal.call.write.WriteAdmission;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * One call that changes a cluster. It takes the cluster's Lease, and only then returns the state
 * and a context that may write. So no call acts on what it has read before its wait.
 */
public final class Call implements AutoCloseable {
  /**
   * The purpose of scheduled maintenance. It waits for any other change, and others wait for it.
   */
  public static final String MAINTENANCE = LeaseFields.MAINTENANCE;

  /** The purpose of an update, which takes turns with all other changes like maintenance. */
  public static final String UPDATE = LeaseFields.UPDATE;

  /** The steps of an update, unless it needs a deployment. */
  public static final List<String> UPDATE_STEPS = List.of("update topics and users");

  private final TargetContext target;
  private final Request request;
  private final ClusterLease lease;

  private Call(TargetContext target, Request request) {
    this.target = target;
    this.request = request;
    this.lease = lease(target, request);
    lease.keep(request.steps());
  }

  private static ClusterLease lease(TargetContext target, Request request) {
    return new ClusterLease(
        target.client(),
        request.cluster(),
        request.namespace(),
        request.purpose(),
        target.options().cache().renewals(new ClusterRef(request.cluster(), request.namespace())),
        target.options().clock());
  }

  /** Begins a call that doesn't hold the Lease yet. Closing it gives the Lease up. */
  public static Call open(TargetContext target, Request request) {
    return new Call(target, request);
  }

  /** Waits for the Lease, and runs work while it is held. */
  public static <T> T run(
      TargetContext target, Request request, ProgressTracker tracker, Function<Locked, T> work) {
    try (Call call = open(target, request)) {
      return work.apply(call.lock(tracker));
    }
  }

  /**
   * Waits for the Lease, and runs work with the plan that is stored then. The context may write to
   * the namespaces of that plan.
   */
  public static <T> T withPlan(
      TargetContext target,
      Request request,
      ProgressTracker tracker,
      BiFunction<TargetContext, ClusterPlan, T> work) {
    return run(
        target,
        request.steps().isEmpty() ? request.withSteps(List.of(request.purpose())) : request,
        tracker,
        locked -> {
          ClusterPlan plan = locked.plan();
          return work.apply(locked.target(request.including(plan)), plan);
        });
  }

  /** Reads the steps in the Lease of a cluster, even if it has expired; empty if there is none. */
  public static Optional<HolderSteps> stepsOfHolder(TargetContext target) {
    return lease(target, target.request("")).read();
  }

  /**
   * Reads the steps of the change that another process or thread is making; there are none if the
   * Lease isn't held.
   */
  public static HolderSteps stepsOfLivingHolder(TargetContext target) {
    return stepsOfHolder(target)
        .filter(HolderSteps::isAlive)
        .orElse(new HolderSteps(List.of(), List.of(), false));
  }

  /** Waits until no other caller holds the Lease, and takes it. */
  public Locked lock(ProgressTracker tracker) {
    lease.takeInTurn(tracker);
    return locked(lease);
  }

  /** Takes the Lease, or goes on holding it; empty if another caller has come first. */
  public Optional<Locked> tryLock(ProgressTracker tracker) {
    return lease.take(tracker) ? Optional.of(locked(lease)) : Optional.empty();
  }

  /**
   * Takes the Lease for a deletion. It continues without the Lease if its namespace is missing or
   * being deleted, since no other caller can take it then.
   */
  public Locked lockUnlessDeleted(ProgressTracker tracker, BooleanSupplier isNamespaceDeleted) {
    try {
      lease.takeInTurn(tracker);
    } catch (ApplyException e) {
      if (!(e.getCause() instanceof KubernetesClientException refusal
          && (refusal.getCode() == HttpURLConnection.HTTP_NOT_FOUND
              || ApiServerError.isTerminating(refusal)))) {
        throw e;
      }
      return locked(() -> {});
    }
    return locked(new UnlessDeleted(lease, isNamespaceDeleted));
  }

  /** A Lease that may be lost with its namespace, which an interrupted deletion has deleted. */
  private record UnlessDeleted(ClusterLease lease, BooleanSupplier isNamespaceDeleted)
      implements WriteAdmission.HeldLease {
    @Override
    public void requireRecent() {
      try {
        lease.requireRecent();
      } catch (ApplyException lost) {
        if (!isNamespaceDeleted.getAsBoolean()) {
          throw lost;
        }
      }
    }

    @Override
    public boolean isReleased() {
      return lease.isReleased();
    }
  }

  private Locked locked(WriteAdmission.HeldLease held) {
    target.forgetLockedState();
    return new Locked(request, lease, other -> target.under(held, other));
  }

  /**
   * Waits until no other caller holds the Lease, without taking it unless it is passed on.
   *
   * @return true if another caller held it, so that whatever was read before is out of date
   * @throws ApplyException if another caller holds it for another purpose
   */
  public boolean awaitOthers(ProgressTracker tracker) {
    return lease.awaitOthers(tracker);
  }

  /**
   * Waits for another holder, whatever its purpose, but no longer than its Lease takes to expire.
   */
  public void awaitExpiry(ProgressTracker tracker) {
    lease.awaitExpiry(tracker);
  }

  /** Checks whether {@link #awaitOthers} has found the expired Lease of a killed caller. */
  public boolean isAbandoned() {
    return lease.isAbandoned();
  }

  @Override
  public void close() {
    lease.close();
  }
}
