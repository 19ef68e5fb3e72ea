package dev.slipway.verify.internal.request;

import java.time.Duration;

/** A simulated time limit that only the test and the pauses of the tested code reduce. */
public final class Countdown {
  private Duration left;

  public Countdown(Duration left) {
    this.left = left;
  }

  public Deadline deadline() {
    return new Deadline(() -> left, nanos -> pass(Duration.ofNanos(nanos)));
  }

  void pass(Duration time) {
    left = left.compareTo(time) < 0 ? Duration.ZERO : left.minus(time);
  }
}
