package dev.slipway.quickstart;

import java.util.Locale;
import java.util.StringJoiner;

/** Measures the duration of each step. */
final class StepDurations {
  private final StringJoiner laps = new StringJoiner(", ");
  private final long begin = System.nanoTime();
  private long last = begin;

  void lap(String what) {
    long now = System.nanoTime();
    laps.add(what + " " + seconds(now - last));
    last = now;
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
  }

  @Override
  public String toString() {
    return seconds(last - begin) + " (" + laps + ")";
  }
}
