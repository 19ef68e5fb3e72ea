package dev.slipway.core.target;

import java.time.Duration;

/**
 * The connections of clients to one broker, on all listeners for clients. Brokers and controllers
 * still reach it, so it stays the leader of its partitions. One fault replaces the one before. It
 * is safe for use by several threads.
 */
public interface BrokerNetwork {
  /** Closes the connections, and each new one. */
  void cut();

  /**
   * Delays everything that the broker sends to clients.
   *
   * @throws IllegalArgumentException if the time isn't positive
   */
  void delay(Duration time);

  /**
   * Passes requests to the broker, but drops its responses. New connections get no response either.
   * When the fault ends, connections that have lost a response are closed.
   */
  void dropResponses();

  /** Ends the fault. Does nothing if there is none. */
  void restore();

  /** Checks whether there is a fault. */
  boolean hasFault();
}
