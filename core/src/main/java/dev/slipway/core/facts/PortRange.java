package dev.slipway.core.facts;

/**
 * A range of ports.
 *
 * @param first the first port
 * @param last the last port, included
 */
public record PortRange(int first, int last) {

  /** The range of all ports. */
  public static final PortRange ALL = new PortRange(1, 65_535);

  /** Rejects an empty range. */
  public PortRange {
    if (first < 1 || last > 65_535 || first > last) {
      throw new IllegalArgumentException(
          "port range: " + first + "-" + last + " (expected: within 1-65535, first <= last)");
    }
  }

  /** Returns whether the port is in this range. */
  public boolean contains(int port) {
    return first <= port && port <= last;
  }

  @Override
  public String toString() {
    return first + "-" + last;
  }
}
