package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.target.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One call of a public method. Its failures are {@linkplain Failures translated}, and it returns
 * within the timeout of its target.
 *
 * <p>With a timeout, the work has a thread of its own, which is interrupted when the time is over.
 * Work that has {@linkplain #change begun a change} continues instead, since a step may need more
 * time than any single call has. The same call, repeated, gets its outcome.
 */
public final class ClusterCall {
  /** The time for which an outcome waits for the repeated call. */
  private static final Duration RETENTION = Duration.ofMinutes(2);

  /** The time in which interrupted work is expected to release its Lease. */
  private static final WaitLimit END = WaitLimit.adaptive(Duration.ofSeconds(5));

  /** The changes whose calls have timed out. A repeated call may use another copy of the target. */
  private static final Map<Key, ClusterCall> CONTINUING = new ConcurrentHashMap<>();

  private final TargetContext target;
  private final Deadline retention = Deadline.exact(RETENTION);
  private final CompletableFuture<Object> outcome = new CompletableFuture<>();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private volatile @Nullable Thread worker;
  private volatile @Nullable ClusterCall joined;
  private volatile List<Object> request = List.of();
  private @Nullable Key key;
  private Runnable beforeCancellation = () -> {};
  private ChangeEvent event;

  private ClusterCall(TargetContext target) {
    this.target = target;
    this.event = ChangeEvent.of("Deploy", target.cluster());
  }

  /**
   * The kinds of changes. Several updates can continue for a cluster, and one of each other kind.
   */
  public enum Kind {
    /** A deployment or a deletion, which cancels a continuing one with another request. */
    REPLACEMENT,
    UPDATE,
    MAINTENANCE,
    RENEWAL,
    REBALANCE,
    RESTART,
    RECOVERY
  }

  private record Key(
      KubernetesClient client, ClusterRef cluster, Kind kind, Optional<ClusterCall> update) {}

  /** The arguments of an update. Different callers can have requests with equal results. */
  public interface Arguments {

    /** Checks whether this request would fail like an earlier one. */
    boolean sharesFailureOf(Arguments earlier);

    /**
     * Checks whether this is the repetition of an earlier request, whose change is still in force.
     */
    boolean getsResultOf(Arguments earlier);
  }

  public static <T> T run(TargetContext target, Function<ClusterCall, T> work) {
    // A wait for a response that has arrived already doesn't notice an interruption.
    ClusterCall call = Failures.unlessInterrupted(target.cluster(), new ClusterCall(target));
    Supplier<T> translated =
        () ->
            HeldUpgrade.advising(
                target,
                () ->
                    Failures.translating(
                        target.cluster(),
                        () ->
                            ChangeEvent.around(target, () -> call.event, () -> work.apply(call))));
    Optional<Duration> timeout = target.options().timeout();
    return timeout.isEmpty() ? translated.get() : call.runWithin(timeout.get(), translated);
  }

  /** Runs a call that changes nothing. */
  public static <T> T read(TargetContext target, Function<TargetContext, T> work) {
    return run(target, call -> Failures.unlessInterrupted(target.cluster(), work.apply(target)));
  }

  public TargetContext target() {
    return target;
  }

  /** Sets the Event for the changes of this call, which is otherwise that of a deployment. */
  public ClusterCall reportedAs(ChangeEvent other) {
    event = other;
    return this;
  }

  /** Sets the action in the Event for the changes of this call. */
  public ClusterCall reportedAs(String action) {
    return reportedAs(ChangeEvent.of(action, target.cluster()));
  }

  /** Sets a check that throws for a bad request, before that request cancels another change. */
  public ClusterCall validating(Runnable check) {
    beforeCancellation = check;
    return this;
  }

  /**
   * Makes a change, unless an earlier call with equal arguments is making it or has left its
   * outcome.
   *
   * @param ifCurrent returns the result for that of the earlier call; empty if the cluster has
   *     changed since
   */
  public <T> T change(
      Kind kind, Object arguments, Supplier<T> work, Function<T, Optional<T>> ifCurrent) {
    TargetOptions options = target.options();
    Key own = new Key(options.client(), target.cluster(), kind, Optional.empty());
    begin(arguments);
    ClusterCall earlier = CONTINUING.get(own);
    if (earlier != null && earlier.request.equals(request)) {
      Optional<T> result =
          this.<T>join(own, earlier)
              // Patches are functions, so only a new comparison shows whether others have the same
              // effect.
              .filter(any -> earlier.target.options().patches().equals(options.patches()))
              .flatMap(ifCurrent);
      if (result.isPresent()) {
        return result.get();
      }
    } else if (earlier != null && kind == Kind.REPLACEMENT) {
      beforeCancellation.run();
      earlier.cancel();
      CONTINUING.remove(own, earlier);
    }
    return continuable(own, work);
  }

  /**
   * Makes an update while the Lease is held, unless an earlier call has left an outcome for this
   * request.
   *
   * @param isComplete whether the request has nothing left to change. Otherwise an earlier result
   *     is outdated.
   */
  @SuppressWarnings("unchecked") // A request repeats only one with a result of the same type.
  public <T> T update(Arguments arguments, boolean isComplete, Supplier<T> work) {
    Key own = new Key(target.options().client(), target.cluster(), Kind.UPDATE, Optional.of(this));
    begin(arguments);
    for (Map.Entry<Key, ClusterCall> entry : Map.copyOf(CONTINUING).entrySet()) {
      Key of = entry.getKey();
      ClusterCall earlier = entry.getValue();
      if (of.client().equals(own.client())
          && of.cluster().equals(own.cluster())
          && earlier.hasOutcomeFor(this, arguments, isComplete)
          && CONTINUING.remove(of, earlier)) {
        return continuable(own, () -> (T) await(earlier.outcome, Deadline.never()).orElseThrow());
      }
    }
    return continuable(own, work);
  }

  /**
   * Waits for the continuing updates that this call may repeat. They may be those of other callers,
   * so an interruption of this call doesn't cancel them.
   */
  public void awaitUpdates(Predicate<Arguments> isRepeated) {
    Map.copyOf(CONTINUING)
        .forEach((of, earlier) -> {
          if (of.client().equals(target.options().client())
              && of.cluster().equals(target.cluster())
              && earlier.request.get(0) instanceof Arguments own
              && isRepeated.test(own)) {
            await(earlier.ended, Deadline.never());
          }
        });
  }

  private boolean hasOutcomeFor(ClusterCall later, Arguments arguments, boolean isComplete) {
    return outcome.isDone()
        && request.get(0) instanceof Arguments own
        && request.subList(1, request.size()).equals(later.request.subList(1, request.size()))
        && (outcome.isCompletedExceptionally()
            ? arguments.sharesFailureOf(own)
            : isComplete && arguments.getsResultOf(own));
  }

  private void begin(Object arguments) {
    TargetOptions options = target.options();
    request = List.of(arguments, options.force(), options.platform(), options.transition());
    CONTINUING.values().removeIf(call -> call.ended.isDone() && call.retention.passed());
  }

  /** Runs work that continues after the timeout, and keeps its outcome. */
  private <T> T continuable(Key own, Supplier<T> work) {
    synchronized (this) {
      key = Failures.unlessInterrupted(target.cluster(), own);
    }
    try {
      T result = work.get();
      outcome.complete(result);
      return result;
    } catch (RuntimeException e) {
      if (!Thread.currentThread().isInterrupted()) {
        outcome.completeExceptionally(e);
      }
      throw e;
    }
  }

  /** Waits for the outcome of an earlier call, which has none if it was interrupted. */
  @SuppressWarnings("unchecked") // Equal requests have results of one type.
  private <T> Optional<T> join(Key of, ClusterCall earlier) {
    joined = earlier;
    await(earlier.ended, Deadline.never());
    CONTINUING.remove(of, earlier);
    return await(earlier.outcome, Deadline.exact(Duration.ZERO)).map(result -> (T) result);
  }

  private <T> T runWithin(Duration timeout, Supplier<T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Thread thread = CallThreads.factory("slipway-call").newThread(() -> deliver(work, result));
    worker = thread;
    thread.start();
    try {
      return await(result, Deadline.exact(timeout))
          .or(() -> result.cancel(false) ? Optional.empty() : await(result, Deadline.never()))
          .orElseThrow(() -> leave(timeout, thread));
    } catch (RuntimeException e) {
      if (Thread.currentThread().isInterrupted()) {
        if (!result.cancel(false) && !result.isCompletedExceptionally()) {
          discard(result.join());
        }
        cancel();
        Optional.ofNullable(joined).ifPresent(ClusterCall::cancel);
      }
      throw e;
    }
  }

  private <T> void deliver(Supplier<T> work, CompletableFuture<T> result) {
    try {
      T value = work.get();
      if (!result.complete(value)) {
        discard(value);
      }
    } catch (RuntimeException | Error e) {
      result.completeExceptionally(e);
    } finally {
      retention.restart();
      joined = null;
      ended.complete(true);
    }
  }

  private static void discard(Object result) {
    if (result instanceof Deployment unused) {
      unused.close();
    }
  }

  /** Lets a change continue, or ends other work, and returns the exception for the caller. */
  private synchronized NotReadyException leave(Duration timeout, Thread thread) {
    boolean continues =
        key != null
            && equals(
                CONTINUING.merge(
                    key, this, (earlier, own) -> earlier.ended.isDone() ? own : earlier));
    String state =
        continues || joined != null
            ? ", and the change continues in this JVM\n  fix: repeat the call to get its result"
            : hasOtherChange()
                ? ", while an earlier change of this cluster continues in this JVM\n  fix: repeat the call; "
                    + Operation.STATUS
                    + " shows the step of that change"
                : "\n  fix: repeat the call";
    if (!continues) {
      thread.interrupt();
    }
    return new NotReadyException(
        FailureCode.NOT_FINISHED,
        target.cluster().prefix()
            + "the call is not finished after "
            + Quantities.duration(timeout)
            + state,
        List.of());
  }

  private boolean hasOtherChange() {
    return CONTINUING.values().stream()
        .anyMatch(call ->
            !call.ended.isDone()
                && call.target.cluster().equals(target.cluster())
                && call.target.options().client().equals(target.options().client()));
  }

  /** Interrupts the work, and waits for its end even if this thread is interrupted too. */
  private void cancel() {
    Objects.requireNonNull(worker).interrupt();
    DaemonThreads.call(() -> await(ended, END.start()));
  }

  /** Returns the value of a future, or throws its exception; empty if the time is over before. */
  private <T> Optional<T> await(Future<T> future, Deadline deadline) {
    try {
      return Optional.of(deadline.await(future));
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : Failures.interrupted(target.cluster(), e);
    }
  }
}
