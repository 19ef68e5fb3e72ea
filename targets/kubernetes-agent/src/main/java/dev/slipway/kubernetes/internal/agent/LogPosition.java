package dev.slipway.kubernetes.internal.agent;

/** The position after a record. As in KIP-966, its leader epoch counts before its offset. */
public final class LogPosition {
  /** The epoch of a position without a record before it, or in a format without epochs. */
  public static final int NO_EPOCH = -1;

  private final int epoch;
  private final long offset;

  public LogPosition(int epoch, long offset) {
    this.epoch = epoch;
    this.offset = offset;
  }

  public int epoch() {
    return epoch;
  }

  public long offset() {
    return offset;
  }

  /** Checks whether a log that ends here lacks the record before another position. */
  boolean lacks(LogPosition other) {
    int byEpoch =
        epoch == NO_EPOCH || other.epoch == NO_EPOCH ? 0 : Integer.compare(epoch, other.epoch);
    return byEpoch == -1 || (byEpoch == 0 && offset < other.offset);
  }

  @Override
  public String toString() {
    return offset + " in epoch " + epoch;
  }
}
