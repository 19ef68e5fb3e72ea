package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.internal.admin.IncompleteOperationException;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Runs the requests of one deployment on several threads. */
public final class RequestExecutor implements AutoCloseable {
  private static final int MAX_THREADS = 8;
  private static final int MAX_ATTEMPTS = 5;
  private static final Duration PAUSE = Duration.ofMillis(250);

  private final ExecutorService threads =
      Executors.newFixedThreadPool(MAX_THREADS, CallThreads.factory("slipway-request"));

  /** Fails at the end, since requests that haven't begun by then never complete. */
  private final CompletableFuture<Boolean> open = new CompletableFuture<>();

  /**
   * Runs all requests at the same time and returns their results in order. Transient errors are
   * retried, so the requests must be repeatable. If a request fails, its exception is thrown after
   * all have ended.
   */
  public <T> List<T> atOnce(List<Supplier<T>> requests) {
    List<CompletableFuture<T>> running =
        requests.stream()
            .map(request -> CompletableFuture.supplyAsync(() -> withRetries(request), threads))
            .toList();
    try {
      CompletableFuture.anyOf(
              CompletableFuture.allOf(running.toArray(CompletableFuture[]::new)), open)
          .join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw e;
    }
    return running.stream().map(CompletableFuture::join).toList();
  }

  /** Runs one repeatable request on the calling thread. Transient errors are retried. */
  public static <T> T withRetries(Supplier<T> request) {
    AtomicInteger attempts = new AtomicInteger();
    return Deadline.never()
        .retry(
            PAUSE,
            request::get,
            e ->
                (e instanceof KubernetesClientException || e instanceof ApplyException)
                    && attempts.incrementAndGet() < MAX_ATTEMPTS
                    && TransientErrors.isTransient((RuntimeException) e));
  }

  /**
   * Runs work on another thread and waits for it. An interruption of the caller ends the wait,
   * whatever the work waits for.
   *
   * @throws RuntimeException if the work fails with it
   */
  public void run(Runnable work) {
    Future<?> begun = threads.submit(work);
    try {
      begun.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      // Such as the linkage error of a request that the user's kafka-clients don't have.
      throw new IncompleteOperationException(e.toString(), e);
    } catch (InterruptedException e) {
      begun.cancel(true);
      Thread.currentThread().interrupt();
      throw new NotReadyException(
          FailureCode.INTERRUPTED,
          "the wait was interrupted; applied changes remain\n  fix: repeat the call",
          List.of(),
          e);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    open.cancel(false);
  }
}
