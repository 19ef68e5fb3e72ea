package dev.slipway.verify.internal.probe;

import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.probe.ProbeResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;

/** Runs probes in parallel, each on its own thread, and stops waiting for them at the deadline. */
final class ProbeRunner implements AutoCloseable {
  /** Additional time in which a probe can return its result after the deadline. */
  private static final Duration LAST_WORDS = Duration.ofMillis(500);

  private final Deadline deadline;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(DaemonThreads.factory("slipway-verify"));
  private final List<Task> begun = new ArrayList<>();

  ProbeRunner(Deadline deadline) {
    this.deadline = deadline;
  }

  private record Task(
      String probe, String subject, Stopwatch begin, Future<List<ProbeResult>> running) {}

  void begin(String probe, String subject, Callable<List<ProbeResult>> work) {
    begun.add(new Task(probe, subject, Stopwatch.start(), threads.submit(work)));
  }

  /** Returns the results of all probes that were started since the last call, in that order. */
  List<ProbeResult> results() {
    List<ProbeResult> results = new ArrayList<>();
    begun.forEach(task -> results.addAll(results(task)));
    begun.clear();
    return results;
  }

  private List<ProbeResult> results(Task task) {
    try {
      return await(task.running);
    } catch (ExecutionException | TimeoutException e) {
      return List.of(failed(task, e));
    }
  }

  private <T> T await(Future<T> running) throws ExecutionException, TimeoutException {
    try {
      return deadline.await(running);
    } catch (TimeoutException e) {
      return Deadline.exact(LAST_WORDS).await(running);
    }
  }

  private static ProbeResult failed(Task task, Exception failure) {
    return ProbeResult.failed(
        task.probe,
        task.subject,
        task.begin.elapsed(),
        KafkaErrors.seen(failure),
        "a response",
        KafkaErrors.cause(failure));
  }

  /** Interrupts all running probes. */
  @Override
  public void close() {
    threads.shutdownNow();
  }
}
