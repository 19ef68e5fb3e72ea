package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.kubernetes.change.Progress;
import dev.slipway.kubernetes.change.Step;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Tracks the time limit of a deployment and reports its progress. */
public final class ProgressTracker {
  private static final Logger LOG = Loggers.of(ProgressTracker.class);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

  private final Deadline deadline;
  private final Consumer<? super Progress> listener;
  private final Set<Object> milestones = ConcurrentHashMap.newKeySet();

  private final ClusterRef cluster;
  private volatile Optional<Step.Kind> step = Optional.empty();

  public ProgressTracker(
      ClusterRef cluster, Deadline deadline, Consumer<? super Progress> listener) {
    this.cluster = cluster;
    this.deadline = deadline;
    this.listener = listener;
  }

  public Duration limit() {
    return deadline.limit();
  }

  /** Returns the time that is left; zero if the limit is over. */
  public Duration left() {
    return deadline.left();
  }

  /** Returns the time limit, for waits. Progress restarts it, also during a wait. */
  public Deadline deadline() {
    return deadline;
  }

  /**
   * Restarts the time limit. Use it after a delay that the user requested, which doesn't count as
   * work.
   */
  public void beginAnew() {
    deadline.restart();
  }

  /**
   * Begins the time limit anew if a milestone is reached for the first time. A repeated one is no
   * progress.
   */
  public void reach(Object milestone) {
    if (milestones.add(milestone)) {
      beginAnew();
    }
  }

  Duration elapsed() {
    return deadline.elapsed();
  }

  /**
   * Runs work that can be repeated until brokers respond to all of its requests, and returns its
   * result.
   *
   * @throws BrokersUnavailableException if they don't within the limit
   */
  public <T> T whenBrokersRespond(String phase, Supplier<T> work) {
    return retry(
        phase,
        RETRY_INTERVAL,
        work,
        e ->
            e instanceof BrokersUnavailableException
                ? Optional.of("retrying a request to the brokers: " + e.getMessage())
                : Optional.empty());
  }

  /**
   * Repeats work after transient failures, and reports each of them before the next attempt.
   *
   * @param ifTransient returns the message for a transient failure, and nothing for another
   */
  public <T> T retry(
      String phase,
      Duration interval,
      Supplier<T> work,
      Function<Exception, Optional<String>> ifTransient) {
    Queue<String> unreported = new ArrayDeque<>();
    return deadline.retry(
        interval,
        () -> {
          Optional.ofNullable(unreported.poll()).ifPresent(message -> report(phase, message));
          return work.get();
        },
        e -> ifTransient.apply(e).map(unreported::add).isPresent());
  }

  /** Sets the step of the following events. */
  public void beginStep(Step.Kind kind) {
    step = Optional.of(kind);
  }

  public void endStep() {
    step = Optional.empty();
  }

  public void report(String phase, String message) {
    send(phase, message, Progress.Severity.INFO);
  }

  /** Reports something that the caller may not intend, also as a warning in the log. */
  public void warn(String phase, String message) {
    send(phase, message, Progress.Severity.WARNING);
  }

  private void send(String phase, String message, Progress.Severity severity) {
    // Parallel changes may have the same listener.
    synchronized (listener) {
      Progress progress =
          new Progress(
              phase, message, elapsed(), cluster.name(), cluster.namespace(), step, severity);
      if (severity == Progress.Severity.WARNING) {
        LOG.warn("{}", progress);
      } else {
        LOG.info("{}", progress);
      }
      listener.accept(progress);
    }
  }
}
