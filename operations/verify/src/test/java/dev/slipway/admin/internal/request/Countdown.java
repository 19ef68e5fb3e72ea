package dev.slipway.admin.internal.request;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.MachineClock;
import dev.slipway.core.internal.time.WaitLimit;
import java.time.Duration;

/** A clock that only the pauses of the tested code advance. */
public final class Countdown implements MachineClock {
  private long nanos;

  public static Deadline of(Duration limit) {
    return WaitLimit.exact(limit).start(new Countdown());
  }

  @Override
  public long nanos() {
    return nanos;
  }

  @Override
  public void sleep(long time) {
    nanos += time;
  }

  @Override
  public double slowdown() {
    return 1;
  }
}
