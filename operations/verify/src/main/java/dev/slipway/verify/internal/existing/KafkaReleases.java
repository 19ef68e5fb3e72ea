package dev.slipway.verify.internal.existing;

import dev.slipway.core.facts.BrokerProtocol;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The releases of Kafka by their levels of {@code metadata.version}. */
public final class KafkaReleases {
  /** The last level of the last known release. */
  public static final int LAST_LEVEL = 30;

  /** The first level of each release. */
  private static final List<Map.Entry<Integer, String>> FIRST_LEVELS =
      List.of(
          Map.entry(30, "4.3"),
          Map.entry(28, "4.2"),
          Map.entry(26, "4.1"),
          Map.entry(22, "4.0"),
          Map.entry(21, "3.9"),
          Map.entry(20, "3.8"),
          Map.entry(15, "3.7"),
          Map.entry(12, "3.6"),
          Map.entry(9, "3.5"),
          Map.entry(8, "3.4"),
          Map.entry(1, "3.3"));

  private KafkaReleases() {}

  /** Returns the release of a level, such as {@code 3.9}; empty for level 0. */
  public static Optional<String> ofLevel(int level) {
    return FIRST_LEVELS.stream()
        .filter(release -> release.getKey() <= level)
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** Returns the last level of a release. An unknown later release has no limit. */
  public static short lastLevel(BrokerProtocol version) {
    return (short)
        FIRST_LEVELS.stream()
            .filter(
                release ->
                    BrokerProtocol.of(release.getValue()).orElseThrow().compareTo(version) > 0)
            .mapToInt(release -> release.getKey() - 1)
            .min()
            .orElse(
                ofLevel(LAST_LEVEL).equals(Optional.of(version.toString()))
                    ? LAST_LEVEL
                    : Short.MAX_VALUE);
  }

  /** Returns the release of a level; empty for level 0, and after the last known release. */
  public static Optional<BrokerProtocol> known(int level) {
    return level > LAST_LEVEL ? Optional.empty() : ofLevel(level).flatMap(BrokerProtocol::of);
  }

  /** Returns the release of a value of {@code inter.broker.protocol.version}. */
  public static String ofProtocol(String protocol) {
    return protocol.replaceFirst("^(\\d+\\.\\d+).*", "$1");
  }
}
