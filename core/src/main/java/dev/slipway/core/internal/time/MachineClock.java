package dev.slipway.core.internal.time;

/** The time and the speed of a machine. Tests replace it. */
public interface MachineClock {
  /** The highest slowdown that counts, so that each wait ends. */
  int MAX_SLOWDOWN = 10;

  /** Returns the clock of this machine. */
  static MachineClock system() {
    return SystemClock.INSTANCE;
  }

  /** Returns the nanoseconds since an arbitrary instant. */
  long nanos();

  /** Lets so many nanoseconds pass. */
  void sleep(long nanos) throws InterruptedException;

  /**
   * Returns how many times longer work takes now than on the idle machine, from 1 to {@link
   * #MAX_SLOWDOWN}. The call can take 20 ms of processor time.
   */
  double slowdown();
}
