package dev.slipway.core.internal.time;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The clock of this machine. It measures the slowdown by a thread that computes for a moment, and
 * counts the time in which that thread has no processor. Unlike the load average, this is current,
 * works on every system, and sees the processor shares of containers and virtual machines.
 */
final class SystemClock implements MachineClock {
  /** The only instance, so that all waits of a JVM share a measurement. */
  static final SystemClock INSTANCE = new SystemClock();

  /** The processor time of a measurement: several time slices of the scheduler. */
  private static final long WORK = TimeUnit.MILLISECONDS.toNanos(20);

  /** The time between two readings of the clock from which the thread was not running. */
  private static final long PREEMPTED = TimeUnit.MICROSECONDS.toNanos(200);

  /** The time for which a measurement is used. */
  private static final long VALIDITY = TimeUnit.SECONDS.toNanos(1);

  /** The slowdown below which the machine counts as idle. A cluster's own threads cause as much. */
  private static final double IDLE = 1.5;

  private long measured = System.nanoTime() - VALIDITY;
  private double slowdown = 1;

  private SystemClock() {}

  @Override
  public long nanos() {
    return System.nanoTime();
  }

  @Override
  public void sleep(long nanos) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(nanos);
  }

  @Override
  public synchronized double slowdown() {
    if (nanos() - measured >= VALIDITY) {
      slowdown = measure(this::nanos);
      measured = nanos();
    }
    return slowdown;
  }

  /** Reads the time without a pause, and returns the ratio of all time to the time of running. */
  static double measure(LongSupplier time) {
    long begin = time.getAsLong();
    long last = begin;
    long running = 0;
    while (running < WORK && last - begin < MAX_SLOWDOWN * WORK) {
      long now = time.getAsLong();
      running += now - last < PREEMPTED ? now - last : 0;
      last = now;
    }
    double ratio = (double) (last - begin) / Math.max(1, running);
    return ratio < IDLE ? 1 : Math.min(MAX_SLOWDOWN, ratio);
  }
}
