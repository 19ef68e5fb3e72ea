package dev.slipway.strimzi;

/** The versions of Strimzi's custom resources. */
public enum StrimziApi {
  /** {@code kafka.strimzi.io/v1} of Strimzi 1.x, which runs Kafka 4 in KRaft mode. */
  V1("v1", "4.3.1"),
  /** {@code kafka.strimzi.io/v1beta2} of Strimzi 0.45, the last release with ZooKeeper. */
  V1BETA2("v1beta2", "3.9.2");

  static final String GROUP = "kafka.strimzi.io";

  private final String version;
  private final String kafkaVersion;

  StrimziApi(String version, String kafkaVersion) {
    this.version = version;
    this.kafkaVersion = kafkaVersion;
  }

  String version() {
    return version;
  }

  /** Returns the version of Kafka that is assumed as long as the operator has reported none. */
  String kafkaVersion() {
    return kafkaVersion;
  }
}
