package dev.slipway.kubernetes.internal.session;

import dev.slipway.core.probe.BrokersUnavailableException;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.kubernetes.change.Progress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks the time limit of a deployment and reports its progress. */
public final class ProgressTracker {
  private static final Logger LOG = LoggerFactory.getLogger(ProgressTracker.class);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

  private volatile TimeLimit limit;
  private final Consumer<? super Progress> listener;
  private final Set<Object> milestones = ConcurrentHashMap.newKeySet();
  private volatile Duration before = Duration.ZERO;

  public ProgressTracker(Duration limit, Consumer<? super Progress> listener) {
    this.limit = TimeLimit.in(limit);
    this.listener = listener;
  }

  public Duration limit() {
    return limit.limit();
  }

  /** Returns the time that is left; zero if the limit is over. */
  public Duration left() {
    return limit.left();
  }

  /** Sleeps between two checks of a condition, like {@link TimeLimit#sleep}. */
  public boolean sleep(Duration interval) {
    return limit.sleep(interval);
  }

  /**
   * Restarts the time limit. Use it after a delay that the user requested, which doesn't count as
   * work.
   */
  public void beginAnew() {
    before = elapsed();
    limit = TimeLimit.in(limit.limit());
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
    return before.plus(limit.elapsed());
  }

  /**
   * Runs work that can be repeated until brokers respond to all of its requests, and returns its
   * result.
   *
   * @throws BrokersUnavailableException if they don't within the limit
   */
  public <T> T whenBrokersRespond(String phase, Supplier<T> work) {
    while (true) {
      try {
        return work.get();
      } catch (BrokersUnavailableException e) {
        if (!sleep(RETRY_INTERVAL)) {
          throw e;
        }
        report(phase, "retrying: " + e.getMessage());
      }
    }
  }

  public synchronized void report(String phase, String message) {
    Progress progress = new Progress(phase, message, elapsed());
    LOG.info("{}", progress);
    listener.accept(progress);
  }

  /** Reports something that the caller may not intend, also as a warning in the log. */
  public void warn(String phase, String message) {
    LOG.warn("{}", message);
    report(phase, message);
  }
}
