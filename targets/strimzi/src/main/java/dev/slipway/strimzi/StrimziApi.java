package dev.slipway.strimzi;

import dev.slipway.strimzi.internal.resource.ApiVersion;

/** The versions of Strimzi's custom resources. */
public enum StrimziApi {
  /** {@code kafka.strimzi.io/v1} of Strimzi 1.x, which runs Kafka 4 in KRaft mode. */
  V1,
  /** {@code kafka.strimzi.io/v1beta2} of Strimzi 0.45, the last release with ZooKeeper. */
  V1BETA2;

  ApiVersion version() {
    return ApiVersion.valueOf(name());
  }
}
