package dev.slipway.bitnami;

import dev.slipway.core.internal.version.KafkaRelease;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.model.KafkaSpec;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the versions that replace those of Bitnami's images. */
final class Versions {

  private Versions() {}

  /**
   * Returns the tested release with the major version of the running Kafka, unless that is later.
   */
  static String afterKafka(String running) {
    return later(
        Version.isSinceFour(running)
            ? KafkaRelease.newestBundled(4).image().orElseThrow()
            : KafkaSpec.DEFAULT_VERSION,
        running);
  }

  /**
   * Returns the version of running brokers. The tag of the image and the label of the chart count
   * only if they fit the release that the brokers report.
   */
  static Optional<String> running(ChartNodes brokers, Optional<String> release) {
    if (release.isEmpty()) {
      return brokers.version();
    }
    return Stream.of(brokers.version(), brokers.versionOfChart(), Optional.of(release.get() + ".0"))
        .flatMap(Optional::stream)
        .filter(version -> version.startsWith(release.get() + "."))
        .findFirst();
  }

  /** Returns the later of two versions of three numbers. */
  static String later(String one, String other) {
    return Version.of(one).orElseThrow().compareTo(Version.of(other).orElseThrow()) < 0
        ? other
        : one;
  }
}
