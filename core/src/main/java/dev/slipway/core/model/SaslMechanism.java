package dev.slipway.core.model;

/** A SASL mechanism with passwords. */
public enum SaslMechanism {
  /** The mechanism PLAIN, whose passwords are in the settings of the brokers. */
  PLAIN,
  /** The mechanism SCRAM-SHA-256, whose credentials are in the metadata. */
  SCRAM_SHA_256,
  /** The mechanism SCRAM-SHA-512, whose credentials are in the metadata. */
  SCRAM_SHA_512;

  /** Returns the name in Kafka's settings, such as {@code SCRAM-SHA-512}. */
  public String kafkaName() {
    return name().replace('_', '-');
  }
}
