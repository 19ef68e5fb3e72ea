package dev.slipway.core.internal.settings;

/** The ways in which a new value of a setting takes effect. */
public enum UpdateMode {
  /** The server has to be restarted. */
  READ_ONLY,
  /** A running broker accepts the value, for itself alone. */
  PER_BROKER,
  /** Running brokers accept the value, for one broker or for all of them. */
  CLUSTER_WIDE,
  /** Running brokers accept the value, for one topic. */
  PER_TOPIC
}
