package dev.slipway.kubernetes.internal.agent;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The search for the leader epoch of the record before an offset. That is the first epoch that ends
 * at this offset or later.
 */
final class EpochSearch {

  private static final int UNKNOWN = Integer.MAX_VALUE;

  private final long offset;
  private final int guess;

  /** The latest epoch that is known to end before the offset. */
  private int before = -1;

  /** The first epoch that is known not to end before the offset. */
  private int reaching = UNKNOWN;

  private boolean isInLog;

  /**
   * Begins a search.
   *
   * @param guess the likely epoch. If it is right, two responses end the search.
   */
  EpochSearch(long offset, int guess) {
    this.offset = offset;
    this.guess = Math.max(0, guess);
  }

  /** Returns the epoch whose end has to be requested next. */
  int next() {
    if (reaching == UNKNOWN) {
      return before < 0 ? guess : 2 * before + 1;
    }
    return reaching == guess ? guess - 1 : before + (reaching - before) / 2;
  }

  /** Takes the end of the {@link #next} epoch; empty if the log has no such or later epoch. */
  void accept(OptionalLong end) {
    int epoch = next();
    if (end.orElse(offset) < offset) {
      before = epoch;
    } else {
      reaching = epoch;
      isInLog = end.isPresent();
    }
  }

  boolean isDone() {
    return reaching == before + 1;
  }

  /** Returns the result; empty if the log has been truncated during the search. */
  Optional<LogPosition> position() {
    if (isInLog) {
      return Optional.of(new LogPosition(reaching, offset));
    }
    return before < 0
        ? Optional.of(new LogPosition(LogPosition.NO_EPOCH, offset))
        : Optional.empty();
  }
}
