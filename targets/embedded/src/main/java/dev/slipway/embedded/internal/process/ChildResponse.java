package dev.slipway.embedded.internal.process;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Reports the requests to a child JVM that fail or have no response in time. */
public final class ChildResponse {
  private ChildResponse() {}

  /**
   * Waits until a future has completed.
   *
   * @param what the operation as a noun, such as {@code start of the cluster}
   * @throws NotReadyException if it fails, takes too long, or this thread is interrupted
   */
  public static void await(String what, CompletableFuture<?> future, Deadline deadline) {
    try {
      deadline.await(future);
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new NotReadyException(
          cause instanceof NodeFailure failure ? failure.code() : FailureCode.TIMED_OUT,
          "The " + what + (cause instanceof InterruptedException ? " was interrupted" : " failed"),
          cause instanceof NodeFailure failure ? List.of(failure.reported()) : List.of(),
          cause);
    } catch (TimeoutException e) {
      throw new NotReadyException(
          FailureCode.TIMED_OUT,
          "The " + what + " did not finish within " + deadline,
          List.of(),
          e);
    }
  }
}
