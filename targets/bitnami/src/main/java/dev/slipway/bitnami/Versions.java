package dev.slipway.bitnami;

import dev.slipway.core.model.KafkaSpec;
import java.util.Arrays;
import java.util.stream.Stream;

/** Chooses the versions that replace those of Bitnami's images. */
final class Versions {
  /** The tested release of Kafka 4. */
  private static final String KAFKA_4 = "4.3.1";

  private Versions() {}

  /**
   * Returns the tested release with the major version of the running Kafka, unless that is later.
   */
  static String afterKafka(String running) {
    return later(KafkaSpec.isSinceFour(running) ? KAFKA_4 : KafkaSpec.DEFAULT_VERSION, running);
  }

  /** Returns the later of two versions of three numbers. */
  static String later(String one, String other) {
    return Arrays.compare(numbers(one), numbers(other)) < 0 ? other : one;
  }

  private static int[] numbers(String version) {
    return Stream.of(version.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
  }
}
