package dev.slipway.it.simulation;

import dev.slipway.core.internal.time.MachineClock;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * The clock by which a caller measures the age of its Lease. A caller notices a pause only when it
 * reads this clock. So a write is safe from every pause only if its thread has read the clock since
 * its last request.
 */
final class ProcessClock implements MachineClock {

  /** A pause that is longer than a Lease lasts. */
  private static final Duration PAUSE = Duration.ofSeconds(16);

  /** The last use of the clock by a thread, since its last request. */
  enum Reading {
    NONE,
    BEFORE_PAUSE,
    AFTER_PAUSE
  }

  private final ThreadLocal<Reading> reading = ThreadLocal.withInitial(() -> Reading.NONE);
  private BooleanSupplier takeOver = () -> false;
  private boolean wasPaused;

  /**
   * Pauses the process before it next reads the clock, or else before it next writes.
   *
   * @param other lets another caller take the Lease; false if the process doesn't hold it yet
   */
  synchronized void pauseSoon(BooleanSupplier other) {
    takeOver = other;
  }

  synchronized boolean wasPaused() {
    return wasPaused;
  }

  private void pauseIfDue() {
    if (!wasPaused && takeOver.getAsBoolean()) {
      wasPaused = true;
    }
  }

  @Override
  public synchronized long nanos() {
    if (!Caller.isRenewal()) {
      pauseIfDue();
    }
    reading.set(wasPaused ? Reading.AFTER_PAUSE : Reading.BEFORE_PAUSE);
    return MachineClock.system().nanos() + (wasPaused ? PAUSE.toNanos() : 0);
  }

  /** Returns the reading of this thread before a request, and forgets it. */
  Reading beforeRequest() {
    Reading last = reading.get();
    reading.remove();
    return last;
  }

  /** Returns the reading of this thread before a write, which a pause precedes at the latest. */
  synchronized Reading beforeWrite() {
    Reading last = beforeRequest();
    if (last == Reading.NONE) {
      pauseIfDue();
    }
    return last;
  }

  @Override
  public void sleep(long nanos) throws InterruptedException {
    MachineClock.system().sleep(nanos);
  }

  @Override
  public double slowdown() {
    return MachineClock.system().slowdown();
  }
}
