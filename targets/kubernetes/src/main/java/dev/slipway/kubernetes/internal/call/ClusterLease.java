package dev.slipway.kubernetes.internal.call;

import static dev.slipway.kubernetes.internal.call.LeaseFields.COMPLETED;
import static dev.slipway.kubernetes.internal.call.LeaseFields.PURPOSE;
import static dev.slipway.kubernetes.internal.call.LeaseFields.RENEWAL;
import static dev.slipway.kubernetes.internal.call.LeaseFields.SEPARATOR;
import static dev.slipway.kubernetes.internal.call.LeaseFields.STEPS;
import static dev.slipway.kubernetes.internal.call.LeaseFields.annotation;
import static dev.slipway.kubernetes.internal.call.LeaseFields.holder;
import static dev.slipway.kubernetes.internal.call.LeaseFields.isRecent;
import static dev.slipway.kubernetes.internal.call.LeaseFields.now;
import static dev.slipway.kubernetes.internal.call.LeaseFields.split;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.MachineClock;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.session.CallThreads;
import dev.slipway.kubernetes.internal.call.session.HostName;
import dev.slipway.kubernetes.internal.call.session.LeaseRenewals;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.write.WriteAdmission;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A lock that allows only one process at a time to change a cluster. It is a Lease in the namespace
 * of the cluster's owner object. The holder renews it, and deletes it at the end. If the holder is
 * killed, the Lease expires as soon as another process has seen no renewal for {@link #LENGTH}.
 * Waiting callers get it in the order of their {@link LeaseQueue}.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/architecture/leases/">Kubernetes: Leases</a>
 */
final class ClusterLease implements WriteAdmission.HeldLease, AutoCloseable {

  static final Duration LENGTH = LeaseRenewals.LENGTH;

  /** The number of attempts to write the Lease while callers join its queue. */
  private static final int MAX_ATTEMPTS = 10;

  private static final Logger LOG = Loggers.of(ClusterLease.class);

  private final KubernetesClient client;

  private final String cluster;
  private final String namespace;
  private final String purpose;
  private final LeaseRenewals renewals;
  private final MachineClock clock;
  private final String identity =
      System.getProperty("user.name")
          + "@"
          + HostName.own()
          + ", process "
          + ProcessHandle.current().pid()
          + ", "
          + UUID.randomUUID().toString().substring(0, 8);
  private String steps = "";
  private boolean wasAbsent;

  /** A marker that the Lease was taken after its former holder had left steps unfinished. */
  private boolean wasAbandoned;

  /** A marker that the Lease may name this caller although it isn't held, such as in its queue. */
  private boolean mayBeNamed;

  /** False if the account may not change the Lease of another holder. */
  private boolean mayQueue = true;

  private volatile Runnable ifOthersWait = () -> {};

  private volatile Stopwatch sinceRenewal;
  private final Set<String> completed = new LinkedHashSet<>();
  private volatile boolean isClosed;
  private volatile @Nullable Lease held;
  private volatile @Nullable String lost;
  private @Nullable ScheduledExecutorService renewal;

  /**
   * Creates a lock that isn't held yet.
   *
   * @param purpose describes the change; two processes that make the same change have equal
   *     purposes
   * @param renewals the renewals of the Lease that this process has seen before
   */
  ClusterLease(
      KubernetesClient client,
      String cluster,
      String namespace,
      String purpose,
      LeaseRenewals renewals,
      MachineClock clock) {
    this.client = client;

    this.renewals = renewals;
    this.clock = clock;
    this.sinceRenewal = Stopwatch.start(clock);
    this.cluster = cluster;
    this.namespace = namespace;
    this.purpose = purpose;
  }

  private Resource<Lease> resource() {
    return client.leases().inNamespace(namespace).withName(cluster + "-slipway");
  }

  /**
   * Waits until no other process holds the Lease. If the holder has another purpose, this method
   * fails as soon as the holder is known to be alive. If the Lease is passed on to this caller, it
   * is held afterwards.
   *
   * @return true if another process held the Lease, so that the state read before is out of date
   * @throws ApplyException if another process holds it for another purpose
   */
  boolean awaitOthers(ProgressTracker tracker) {
    // After the same change, nothing may be left to do.
    return awaitOthers(tracker, holder -> !isSamePurpose(holder));
  }

  private boolean awaitOthers(ProgressTracker tracker, Predicate<Lease> queuesBehind) {
    requireNotLost();
    if (isHeld()) {
      return false;
    }
    boolean waited = false;
    Lease there = resource().get();
    Optional<Lease> other = other(there);
    wasAbsent = there == null;
    while (other.isPresent()) {
      if (isOpposed(other.get())) {
        throw conflictWith(other.get());
      }
      if (!waited) {
        tracker.report(
            "lease",
            "waiting for the cluster's Lease, held by "
                + holder(other.get())
                + (isSamePurpose(other.get()) ? ", which makes the same change" : "")
                + "; the Lease expires after "
                + LENGTH.toSeconds()
                + " s unless it is renewed");
        waited = true;
      }
      // The time limit applies to each holder.
      tracker.reach(holder(other.get()));
      there =
          mayQueue && queuesBehind.test(other.get()) && LeaseQueue.isOpenTo(identity, other.get())
              ? enqueue(other.get())
              : awaitEnd(other.get(), tracker.left());
      other = other(there);
      if (other.isPresent() && tracker.left().isZero()) {
        throw new NotReadyException(
            FailureCode.CONCURRENT_CHANGE,
            "Cluster '"
                + cluster
                + "' is still being changed by "
                + holder(other.get())
                + "\n  fix: repeat the call when that change has ended",
            List.of());
      }
    }
    if (isOwn(there) && LeaseQueue.isReserved(there)) {
      boolean hasSteps = !annotation(there, STEPS).isEmpty();
      wasAbandoned = take(tracker) && hasSteps;
      return true;
    }
    return waited;
  }

  /** Tries to join the queue, and returns the present Lease. */
  private @Nullable Lease enqueue(Lease other) {
    mayBeNamed = true;
    try {
      return DaemonThreads.call(() -> client.resource(LeaseQueue.with(identity, other)).update());
    } catch (KubernetesClientException e) {
      mayQueue = e.getCode() != HttpURLConnection.HTTP_FORBIDDEN;
      if (mayQueue && !isOutdated(e)) {
        throw e;
      }
      return resource().get();
    }
  }

  private static boolean isOutdated(KubernetesClientException e) {
    return e.getCode() == HttpURLConnection.HTTP_CONFLICT
        || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
  }

  /**
   * Waits for the end of another holder's Lease, whatever its purpose, but no longer than it takes
   * to expire if that holder was killed.
   */
  void awaitExpiry(ProgressTracker tracker) {
    other(resource().get())
        .ifPresent(other -> {
          tracker.report("lease", "waiting for the cluster's Lease, held by " + holder(other));
          try {
            resource()
                .waitUntilCondition(
                    lease -> other(lease).isEmpty(),
                    Deadline.toMillis(renewals.untilExpiry(other)),
                    TimeUnit.MILLISECONDS);
          } catch (KubernetesClientTimeoutException expired) {
            LOG.debug("The Lease of cluster {} has expired, or was renewed", cluster, expired);
          }
        });
  }

  /** Waits until the Lease ends or has another holder, and returns the present Lease. */
  private @Nullable Lease awaitEnd(Lease other, Duration timeout) {
    Duration untilExpiry = renewals.untilExpiry(other);
    Duration limit = untilExpiry.compareTo(timeout) < 0 ? untilExpiry : timeout;
    String holder = other.getSpec().getHolderIdentity();
    try {
      return resource()
          .waitUntilCondition(
              lease ->
                  other(lease)
                      .filter(there ->
                          holder.equals(there.getSpec().getHolderIdentity()) && !isOpposed(there))
                      .isEmpty(),
              Math.max(1, limit.toMillis()),
              TimeUnit.MILLISECONDS);
    } catch (KubernetesClientTimeoutException expired) {
      return resource().get();
    }
  }

  private boolean isSamePurpose(Lease other) {
    return purpose.equals(annotation(other, PURPOSE));
  }

  /** Checks whether the holder is alive and makes a change that contradicts this one. */
  private boolean isOpposed(Lease other) {
    return LeaseFields.contradicts(purpose, other)
        && (renewals.isRenewed(other) || isRecent(other));
  }

  private ApplyException conflictWith(Lease other) {
    return new ApplyException(
        FailureCode.CONCURRENT_CHANGE,
        "Cluster '"
            + cluster
            + "' is being changed by "
            + holder(other)
            + ", which makes another change. Only one change can run at a time; nothing was changed\n"
            + "  fix: try again when that change has ended, or deploy the same specification; if the process"
            + " was killed, its Lease "
            + namespace
            + "/"
            + other.getMetadata().getName()
            + " expires after "
            + LENGTH.toSeconds()
            + " s");
  }

  /**
   * Checks whether the Lease that {@link #awaitOthers} has found has expired, because its holder
   * was killed.
   */
  boolean isAbandoned() {
    Lease there = wasAbsent || isHeld() ? null : resource().get();
    return wasAbandoned || (there != null && other(there).isEmpty());
  }

  boolean isHeld() {
    return held != null;
  }

  /** Waits until no other process holds the Lease, and takes it. */
  void takeInTurn(ProgressTracker tracker) {
    while (!take(tracker)) {
      awaitOthers(tracker, holder -> true);
    }
  }

  /**
   * Takes the Lease and starts to renew it. If an earlier holder was killed, its remaining steps
   * are reported. They stay in the Lease until {@link #keep} replaces them.
   *
   * @return false if another process took the Lease first, or has waited for longer
   */
  synchronized boolean take(ProgressTracker tracker) {
    requireNotLost();
    if (isHeld()) {
      return true;
    }

    Lease there = resource().get();
    if (other(there).isPresent()) {
      return false;
    }
    Stopwatch sinceRequest = Stopwatch.start(clock);
    String left = annotation(there, STEPS);
    try {
      mayBeNamed = true;
      if (there != null
          && !isOwn(there)
          && LeaseQueue.of(there).stream().limit(1).anyMatch(first -> !first.equals(identity))) {
        client
            .resource(LeaseQueue.reservedForFirst(LeaseQueue.with(identity, there), left))
            .update();
        return false;
      }
      if (steps.isEmpty()) {
        steps = left;
      }
      Resource<Lease> next = client.resource(there == null ? fresh() : withOwnHolder(there, now()));
      // An interrupted request could take the Lease after this call has ended.
      held = DaemonThreads.call(() -> there == null ? next.create() : next.update());
      mayBeNamed = false;
    } catch (KubernetesClientException e) {
      if (there == null ? e.getCode() == HttpURLConnection.HTTP_CONFLICT : isOutdated(e)) {
        return false;
      }
      throw ApiServerError.of("create", fresh(), e);
    }
    sinceRenewal = sinceRequest;

    if (!left.isEmpty()) {
      tracker.report("lease", "an interrupted change did not complete these steps: " + left);
    }
    renewal =
        Executors.newSingleThreadScheduledExecutor(CallThreads.factory("slipway-lease-" + cluster));
    // Failures are logged by the task itself.
    ScheduledFuture<?> unused =
        renewal.scheduleWithFixedDelay(
            this::renewAndLog, RENEWAL.toMillis(), RENEWAL.toMillis(), TimeUnit.MILLISECONDS);
    return true;
  }

  private Lease fresh() {
    return withOwnHolder(
        new LeaseBuilder()
            .withNewMetadata()
            .withNamespace(namespace)
            .withName(cluster + "-slipway")
            .withLabels(Ownership.selector(cluster))
            .endMetadata()
            .build(),
        now());
  }

  private Lease withOwnHolder(Lease lease, ZonedDateTime since) {
    return new LeaseBuilder(lease)
        .editMetadata()
        .withAnnotations(
            Map.of(
                PURPOSE,
                purpose,
                STEPS,
                steps,
                LeaseQueue.WAITING,
                LeaseQueue.textWithout(identity, lease)))
        .endMetadata()
        .editOrNewSpec()
        .withHolderIdentity(identity)
        .withLeaseDurationSeconds((int) LENGTH.toSeconds())
        .withAcquireTime(since)
        .withRenewTime(since)
        .endSpec()
        .build();
  }

  /**
   * Renews the Lease and logs failures. The executor would not repeat a task that throws an
   * exception.
   */
  private void renewAndLog() {
    try {
      // The method logs its failures itself.
      Optional<KubernetesClientException> unused = renew();
      if (!LeaseQueue.of(held).isEmpty()) {
        ifOthersWait.run();
      }
    } catch (KubernetesClientException e) {
      LOG.warn("The Lease of cluster {} can't be read; retrying", cluster, e);
    }
  }

  /** Renews the Lease. The result is the error of a failed attempt that may be repeated. */
  private synchronized Optional<KubernetesClientException> renew() {
    Lease own = held;
    for (int attempt = 0; own != null && attempt < MAX_ATTEMPTS; attempt++) {
      Stopwatch sinceRequest = Stopwatch.start(clock);
      try {
        held =
            client
                .resource(
                    new LeaseBuilder(own)
                        .editMetadata()
                        .addToAnnotations(STEPS, steps)
                        .addToAnnotations(COMPLETED, String.join(SEPARATOR, completed))
                        .endMetadata()
                        .editSpec()
                        .withRenewTime(now())
                        .endSpec()
                        .build())
                .update();
        sinceRenewal = sinceRequest;
        break;
      } catch (KubernetesClientException e) {
        if (!isOutdated(e)) {
          LOG.warn("The Lease of cluster {} could not be renewed; retrying", cluster, e);
          return Optional.of(e);
        }
        readHolder();
        own = held;
      }
    }
    return Optional.empty();
  }

  /** Sets an action that follows each regular renewal at which other callers wait. */
  void ifOthersWait(Runnable action) {
    ifOthersWait = action;
  }

  /**
   * Reads the holder after a conflict. A caller may have joined the queue. The Lease may also have
   * been renewed although the response was lost: the client then repeats the request, which
   * conflicts with the first one.
   */
  private void readHolder() {
    Lease there = resource().get();
    if (isOwn(there)) {
      held = there;
    } else {
      held = null;
      lost = other(there).map(LeaseFields::holder).orElse("a client that deleted the Lease");
    }
  }

  /** Sets the remaining steps, which are written when the Lease is next taken or renewed. */
  synchronized void keep(List<String> left) {
    wasAbandoned = false;
    completed.addAll(split(steps));
    left.forEach(completed::remove);
    steps = String.join(SEPARATOR, left);
  }

  /** Reads the steps in the Lease, even if it has expired; empty if there is no Lease. */
  Optional<HolderSteps> read() {
    return Optional.ofNullable(resource().get())
        .filter(lease -> !LeaseQueue.isReserved(lease))
        .map(lease ->
            new HolderSteps(
                split(annotation(lease, COMPLETED)),
                split(annotation(lease, STEPS)),
                other(lease).isPresent()));
  }

  /** Returns the titles of the steps that this process has yet to complete. */
  synchronized List<String> remainingSteps() {
    return split(steps);
  }

  /** Writes the remaining steps into the Lease, for the next process if this one is killed. */
  synchronized void recordSteps(List<String> left) {
    keep(left);
    if (!annotation(held, STEPS).equals(steps)) {
      // After a failure, the next renewal writes the steps.
      Optional<KubernetesClientException> unused = renew();
    }
  }

  /**
   * {@inheritDoc} An overdue renewal is made now.
   *
   * @throws ApplyException if the Lease was lost
   * @throws KubernetesClientException if it may have been lost, because the API server can't be
   *     reached
   */
  @Override
  public void requireRecent() {
    if (!isRenewedRecently()) {
      renewOverdue();
    }
  }

  private synchronized void renewOverdue() {
    Optional<KubernetesClientException> failure = Optional.empty();
    // A renewal counts from the start of its request, during which this process may be paused.
    for (int attempt = 0; attempt < 2 && !isRenewedRecently(); attempt++) {
      failure = renew();
    }
    requireNotLost();
    if (!isRenewedRecently()) {
      throw failure.orElseGet(() ->
          new KubernetesClientException(
              "the Lease of cluster "
                  + cluster
                  + " was not renewed within "
                  + LeaseFields.MAX_AGE.toSeconds()
                  + " s",
              HttpURLConnection.HTTP_GATEWAY_TIMEOUT,
              null));
    }
  }

  private boolean isRenewedRecently() {
    return LeaseFields.admitsRequests(sinceRenewal.elapsed(), held);
  }

  /** Throws after a loss. The Lease isn't taken again, since the call's plan may be outdated. */
  private void requireNotLost() {
    String taker = lost;
    if (taker != null) {
      throw new ApplyException(
          FailureCode.CONCURRENT_CHANGE,
          "Cluster '"
              + cluster
              + "': the change has stopped, since its lock (a Lease) was lost to "
              + taker
              + ". A Lease expires if it isn't renewed for "
              + LENGTH.toSeconds()
              + " s; completed steps remain\n  fix: repeat the call to continue");
    }
  }

  private boolean isOwn(@Nullable Lease lease) {
    return lease != null
        && lease.getSpec() != null
        && identity.equals(lease.getSpec().getHolderIdentity());
  }

  private Optional<Lease> other(@Nullable Lease lease) {
    return lease == null
            || lease.getSpec() == null
            || lease.getSpec().getHolderIdentity() == null
            || isOwn(lease)
            || renewals.untilExpiry(lease).isZero()
        ? Optional.empty()
        : Optional.of(lease);
  }

  /**
   * Deletes the Lease or passes it on, even if this thread was interrupted, so that other processes
   * don't have to wait until it expires.
   */
  @Override
  public void close() {
    isClosed = true;
    giveUp();
  }

  @Override
  public boolean isReleased() {
    return isClosed;
  }

  private synchronized void giveUp() {

    if (renewal != null) {
      renewal.shutdownNow();
    }
    Lease own = held;
    held = null;
    if (own != null || mayBeNamed) {
      mayBeNamed = false;
      try {
        DaemonThreads.call(() -> {
          release(own == null ? resource().get() : own);
          return true;
        });
      } catch (KubernetesClientException e) {
        LOG.warn(
            "The Lease of cluster {} could not be deleted; the next change waits until the Lease expires",
            cluster,
            e);
      }
    }
  }

  /**
   * Removes this caller from the Lease. A conflict follows if a caller has joined the queue, or if
   * the response to the last renewal was lost.
   */
  private void release(@Nullable Lease known) {
    Lease there = known;
    for (int attempt = 1; there != null; attempt++) {
      try {
        leave(there);
        return;
      } catch (KubernetesClientException e) {
        if (!isOutdated(e) || attempt == MAX_ATTEMPTS) {
          throw e;
        }
        there = resource().get();
      }
    }
  }

  private void leave(Lease lease) {
    List<String> waiting = LeaseQueue.of(lease);
    if (isOwn(lease) && waiting.isEmpty()) {
      client.resource(lease).lockResourceVersion(lease.getMetadata().getResourceVersion()).delete();
    } else if (isOwn(lease)) {
      client.resource(LeaseQueue.reservedForFirst(lease, "")).update();
    } else if (waiting.contains(identity)) {
      client.resource(LeaseQueue.without(identity, lease)).update();
    }
  }
}
