package dev.slipway.strimzi.internal.resource;

/** The versions of Strimzi's custom resources, with the names of the public enum. */
public enum ApiVersion {
  /** {@code kafka.strimzi.io/v1} of Strimzi 1.x, which runs Kafka 4 in KRaft mode. */
  V1("v1", "4.3.1"),
  /** {@code kafka.strimzi.io/v1beta2} of Strimzi 0.45, the last release with ZooKeeper. */
  V1BETA2("v1beta2", "3.9.2");

  public static final String GROUP = "kafka.strimzi.io";

  private final String version;
  private final String kafkaVersion;

  ApiVersion(String version, String kafkaVersion) {
    this.version = version;
    this.kafkaVersion = kafkaVersion;
  }

  public String version() {
    return version;
  }

  /** Returns the version of Kafka that is assumed as long as the operator has reported none. */
  public String kafkaVersion() {
    return kafkaVersion;
  }
}
