package dev.slipway.admin.internal.client;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.version.KafkaRelease;
import dev.slipway.core.internal.version.Version;
import java.util.Optional;

/** Converts between the versions of Kafka and what running brokers report. */
public final class KafkaReleases {

  private KafkaReleases() {}

  /**
   * Returns the release of a level of {@code metadata.version}, such as {@code 3.9}; empty for
   * level 0, and after the last known release.
   */
  public static Optional<String> ofLevel(int level) {
    return KafkaRelease.ofLevel(level).map(KafkaRelease::name);
  }

  /** Returns the last level of a release. An unknown later release has no limit. */
  public static short lastLevel(BrokerProtocol version) {
    boolean isEarlier =
        new Version(version.major(), version.minor(), 0)
                .compareTo(KafkaRelease.all().get(0).version())
            < 0;
    return KafkaRelease.of(version.toString())
        .map(KafkaRelease::lastLevel)
        .orElse(isEarlier ? 0 : (int) Short.MAX_VALUE)
        .shortValue();
  }

  /** Returns the same as {@link #ofLevel}, as a protocol version. */
  public static Optional<BrokerProtocol> known(int level) {
    return ofLevel(level).flatMap(BrokerProtocol::of);
  }

  /** Returns the release of a value of {@code inter.broker.protocol.version}. */
  public static String ofProtocol(String protocol) {
    return protocol.replaceFirst("^(\\d+\\.\\d+).*", "$1");
  }
}
