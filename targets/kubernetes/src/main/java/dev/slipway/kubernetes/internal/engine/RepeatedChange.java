package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.Locked;
import dev.slipway.kubernetes.internal.call.session.CallThreads;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.Failures;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Runs the work of an update that only continues an unfinished change. That change may fail again,
 * and a waiting caller may have its repair. So the work stops for such a caller, at the end of its
 * {@link Turn}.
 */
final class RepeatedChange {

  /** The time in which interrupted work ends. Later requests aren't admitted. */
  private static final Duration END = Duration.ofSeconds(3);

  private RepeatedChange() {}

  static <T> T run(Locked locked, Turn turn, Supplier<T> work) {
    TargetContext target = locked.target();
    ClusterRef cluster = target.cluster();
    CompletableFuture<T> result = new CompletableFuture<>();
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    Thread worker =
        CallThreads.factory("slipway-update")
            .newThread(() -> {
              try {
                result.complete(work.get());
              } catch (RuntimeException | Error e) {
                result.completeExceptionally(e);
              } finally {
                ended.complete(true);
              }
            });
    target.admission().log().onChange(turn::noteWrite);
    locked.ifOthersWait(() -> {
      if (turn.isOver()) {
        result.completeExceptionally(stopped(cluster));
      }
    });
    worker.start();
    try {
      return Deadline.never().await(result);
    } catch (ExecutionException | TimeoutException e) {
      worker.interrupt();
      DaemonThreads.call(
          () -> ended.completeOnTimeout(false, END.toMillis(), TimeUnit.MILLISECONDS).join());
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : Failures.interrupted(cluster, e);
    }
  }

  private static NotReadyException stopped(ClusterRef cluster) {
    return new NotReadyException(
        FailureCode.CONCURRENT_CHANGE,
        cluster.prefix()
            + "the update continued an unfinished change, and has stopped because another caller waits for the cluster's Lease; completed steps remain"
            + "\n  fix: repeat the call to continue; "
            + Operation.STATUS
            + " shows why the change is unfinished",
        List.of());
  }
}
