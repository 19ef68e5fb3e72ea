package dev.slipway.core.internal.time;

import dev.slipway.core.internal.text.Quantities;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A running time limit, with all ways to wait within it. An adaptive one counts time more slowly
 * while the machine is overloaded.
 *
 * <p>Each wait makes at least one attempt. An interruption ends a wait as the limit does, and the
 * thread's interrupt flag stays set. Every duration is valid: one of zero or less has passed, and
 * more than a century counts as a century. Several threads can share a deadline.
 */
public final class Deadline {
  private static final Duration MAX_DURATION = Duration.ofDays(36_500);
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  /** The number of measurements of the load in a limit. Most waits end before the first one. */
  private static final int MEASUREMENTS = 20;

  private static final Duration REQUEST_INTERVAL = Duration.ofMillis(50);

  /** The time that a request needs. With less time left, it would only report a timeout. */
  private static final Duration REQUEST = Duration.ofMillis(300);

  private final WaitLimit timeout;
  private final MachineClock clock;
  private final long begin;

  /** The instant at which {@link #remaining} was true. */
  private long counted;

  /** The remaining nanoseconds of an idle machine. */
  private long remaining;

  private double slowdown = 1;
  private long extension;

  Deadline(WaitLimit timeout, MachineClock clock) {
    this.timeout = timeout;
    this.clock = clock;
    this.begin = clock.nanos();
    this.counted = begin;
    this.remaining = nanos(timeout.duration());
  }

  /** Starts a limit that the load doesn't change. */
  public static Deadline exact(Duration limit) {
    return WaitLimit.exact(limit).start();
  }

  /** Starts a limit that follows the speed of the machine. */
  public static Deadline adaptive(Duration limit) {
    return WaitLimit.adaptive(limit).start();
  }

  /** Starts a limit that never passes. */
  public static Deadline never() {
    return exact(MAX_DURATION);
  }

  /** Lets a fixed time pass. Returns false if this thread is interrupted. */
  public static boolean delay(Duration time) {
    return never().sleep(time);
  }

  /** Work that is repeated. */
  public interface Attempt<T extends @Nullable Object, E extends Exception> {
    T run() throws E;
  }

  /** Work that is repeated, and that waits for futures. */
  public interface Request<T extends @Nullable Object> {
    T run() throws ExecutionException, TimeoutException;
  }

  /** Returns the duration with which the deadline was started. */
  public Duration limit() {
    return timeout.duration();
  }

  /** Returns the time since the first start. */
  public Duration elapsed() {
    return Duration.ofNanos(clock.nanos() - begin);
  }

  /** Returns the time that is left if the load stays as it is; zero once the limit has passed. */
  public synchronized Duration left() {
    long now = clock.nanos();
    long since = now - counted;
    if (!timeout.adapts()) {
      return Duration.ofNanos(Math.max(0, remaining - since));
    }
    long period = Math.max(SECOND, nanos(limit()) / MEASUREMENTS);
    if (remaining > 0 && since >= Math.min(period, scaled(remaining, slowdown))) {
      slowdown = clock.slowdown();
      long used = (long) Math.ceil(since / slowdown);
      extension += since - used;
      remaining -= used;
      counted = now;
      since = 0;
    }
    return Duration.ofNanos(Math.max(0, scaled(remaining, slowdown) - since));
  }

  /**
   * Checks that a duration is positive, and returns it.
   *
   * @param what the name of the limit, for the message
   * @throws IllegalArgumentException if the duration isn't positive
   */
  public static Duration requirePositive(String what, Duration limit) {
    if (limit.isZero() || limit.isNegative()) {
      throw new IllegalArgumentException(
          what + ": " + Quantities.duration(limit) + " (expected: positive)");
    }
    return limit;
  }

  /**
   * Converts a duration to milliseconds for APIs with an {@code int} timeout, where zero means no
   * timeout. The result is at least 1 and at most {@link Integer#MAX_VALUE} (24 days).
   */
  public static int toMillis(Duration duration) {
    return Duration.ofMillis(Integer.MAX_VALUE).compareTo(duration) < 0
        ? Integer.MAX_VALUE
        : (int) Math.max(1, duration.isNegative() ? 0 : duration.toMillis());
  }

  /** Returns the time that is left in milliseconds, but at least 1, since 0 often means never. */
  public int leftMillis() {
    return (int) Math.min(Integer.MAX_VALUE, Math.max(1, left().plusNanos(999_999).toMillis()));
  }

  /**
   * Returns the most time that can be left. It is the limit for a client or another process whose
   * response is awaited by {@link #await(Future)}, so that this deadline decides.
   */
  public synchronized Duration maxLeft() {
    Duration left = left();
    return timeout.adapts() ? scaled(left, MachineClock.MAX_SLOWDOWN / slowdown) : left;
  }

  public boolean passed() {
    return left().isZero();
  }

  /** Starts the whole limit again, after progress. */
  public synchronized void restart() {
    counted = clock.nanos();
    remaining = nanos(limit());
    extension = 0;
  }

  /** Starts a deadline of the same kind with half of the time that is left. */
  public synchronized Deadline half() {
    Duration left = left();
    Deadline half = new WaitLimit(scaled(left, 0.5 / slowdown), timeout.adapts()).start(clock);
    half.slowdown = slowdown;
    return half;
  }

  /** Returns how long work takes at the present load. */
  public Duration atPresentLoad(Duration whenIdle) {
    return scaled(whenIdle, clock.slowdown());
  }

  /**
   * Returns the limit for one of several attempts, at most the time that is left. Once an attempt
   * can have timed out, the limit follows the load, or no attempt might ever have enough time.
   */
  public Duration attemptLimit(Duration whenIdle) {
    Duration limit = elapsed().compareTo(whenIdle) < 0 ? whenIdle : atPresentLoad(whenIdle);
    return Duration.ofNanos(Math.min(nanos(limit), left().toNanos()));
  }

  /**
   * Waits for the result of a future.
   *
   * @throws ExecutionException if it fails, or with an {@link InterruptedException} as its cause
   * @throws TimeoutException if the limit passes
   */
  public <T extends @Nullable Object> T await(Future<T> future)
      throws ExecutionException, TimeoutException {
    while (true) {
      try {
        return future.get(nextCheck(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException e) {
        if (passed()) {
          throw e;
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new ExecutionException(new InterruptedException("interrupted"));
      }
    }
  }

  /**
   * Waits until a condition is true, and returns whether it is. The caller holds the monitor, which
   * is notified of changes.
   */
  public boolean await(Object monitor, BooleanSupplier condition) {
    try {
      while (!condition.getAsBoolean()) {
        if (passed()) {
          return false;
        }
        TimeUnit.NANOSECONDS.timedWait(monitor, nextCheck());
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Checks a condition at intervals until it is true, and returns whether it is. */
  public <E extends Exception> boolean until(Duration interval, Attempt<Boolean, E> condition)
      throws E {
    return poll(interval, condition, met -> met);
  }

  /** Repeats an attempt at intervals until its result is done, and returns the last result. */
  public <T, E extends Exception> T poll(
      Duration interval, Attempt<T, E> attempt, Predicate<? super T> done) throws E {
    return poll(interval, interval, attempt, done);
  }

  /** Polls at intervals that grow by a quarter, for attempts that are expensive. */
  public <T, E extends Exception> T poll(
      Duration first, Duration maxInterval, Attempt<T, E> attempt, Predicate<? super T> done)
      throws E {
    T result = attempt.run();
    for (Duration interval = first; !done.test(result) && sleep(interval); ) {
      result = attempt.run();
      interval = Duration.ofNanos(Math.min(nanos(maxInterval), nanos(scaled(interval, 1.25))));
    }
    return result;
  }

  /** Repeats an attempt after transient failures. Any other failure is thrown, as is the last. */
  public <T extends @Nullable Object, E extends Exception> T retry(
      Duration interval, Attempt<T, E> attempt, Predicate<Exception> isTransient) throws E {
    while (true) {
      try {
        return attempt.run();
      } catch (Exception e) {
        if (!isTransient.test(e) || !sleep(interval)) {
          throw e;
        }
      }
    }
  }

  /**
   * Repeats a check whose requests end at this deadline, until its result is good. If the last
   * result is bad and the time has run out meanwhile, the one before it is returned, which has the
   * reason.
   */
  public <T> T check(Supplier<T> check, Predicate<? super T> good) {
    T result = check.get();
    while (!good.test(result) && sleep(REQUEST_INTERVAL)) {
      T next = check.get();
      // Clients round their time down, so a request can time out just before the limit.
      if (!good.test(next) && left().compareTo(REQUEST_INTERVAL) < 0) {
        return result;
      }
      result = next;
    }
    return result;
  }

  /** Repeats a request until its result is done or too little time is left for another one. */
  public <T> T pollRequest(Supplier<T> request, Predicate<? super T> done) {
    T result = request.get();
    while (!done.test(result) && sleepBeforeRequest()) {
      result = request.get();
    }
    return result;
  }

  /** Repeats a request whose failure has a transient cause, while there is time for another one. */
  public <T extends @Nullable Object> T retryRequest(
      Request<T> request, Predicate<@Nullable Throwable> isTransient)
      throws ExecutionException, TimeoutException {
    while (true) {
      try {
        return request.run();
      } catch (ExecutionException e) {
        if (!isTransient.test(e.getCause()) || !sleepBeforeRequest()) {
          throw e;
        }
      }
    }
  }

  /** Returns the text that follows the limit in a message; empty unless the load extended it. */
  public synchronized String extension() {
    return extension < SECOND ? "" : " (and " + extension / SECOND + " s more on a busy machine)";
  }

  /** Returns the limit with its {@link #extension()}. */
  @Override
  public String toString() {
    return Quantities.duration(limit()) + extension();
  }

  private boolean sleepBeforeRequest() {
    // On a busy machine, the sleep can take longer than requested.
    return left().compareTo(REQUEST) > 0
        && sleep(REQUEST_INTERVAL)
        && left().compareTo(REQUEST.minus(REQUEST_INTERVAL)) > 0;
  }

  private boolean sleep(Duration interval) {
    long left = left().toNanos();
    if (left == 0 || Thread.currentThread().isInterrupted()) {
      return false;
    }
    try {
      clock.sleep(Math.min(left, nanos(interval)));
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Returns the nanoseconds for which a thread may block before the load has to be measured. */
  private long nextCheck() {
    return Math.min(SECOND, left().toNanos());
  }

  private static Duration scaled(Duration time, double factor) {
    return Duration.ofNanos(scaled(nanos(time), factor));
  }

  private static long scaled(long nanos, double factor) {
    return (long) Math.min((double) MAX_DURATION.toNanos(), (double) nanos * factor);
  }

  private static long nanos(Duration time) {
    return time.isNegative()
        ? 0
        : (time.compareTo(MAX_DURATION) < 0 ? time : MAX_DURATION).toNanos();
  }
}
