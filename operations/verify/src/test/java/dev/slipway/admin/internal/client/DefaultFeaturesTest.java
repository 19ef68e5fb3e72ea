package dev.slipway.admin.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the features of a new cluster, which follow from those that its nodes support. The values
 * come from Kafka itself.
 */
class DefaultFeaturesTest {
  private static final String METADATA = "metadata.version";
  private static final String GROUP = "group.version";
  private static final String TRANSACTION = "transaction.version";
  private static final String ELIGIBLE_REPLICAS = "eligible.leader.replicas.version";
  private static final String SHARE = "share.version";
  private static final String STREAMS = "streams.version";

  private static Map<String, Short> of(Map<String, Integer> supported) {
    Map<String, Short> levels = new HashMap<>();
    supported.forEach((feature, level) -> levels.put(feature, level.shortValue()));
    return DefaultFeatures.of(levels);
  }

  @Test
  void excludesPreviewFeatures() {
    assertThat(of(Map.of("kraft.version", 1, METADATA, 21)))
        .as("3.9.2")
        .containsOnly(Map.entry(METADATA, (short) 21));
    assertThat(
            of(
                Map.of(
                    "kraft.version",
                    1,
                    METADATA,
                    25,
                    GROUP,
                    1,
                    TRANSACTION,
                    2,
                    ELIGIBLE_REPLICAS,
                    1)))
        .as("4.0.1")
        .containsOnly(
            Map.entry(METADATA, (short) 25),
            Map.entry(GROUP, (short) 1),
            Map.entry(TRANSACTION, (short) 2));
    assertThat(of(Map.of(METADATA, 27, GROUP, 1, TRANSACTION, 2, ELIGIBLE_REPLICAS, 1, SHARE, 1)))
        .as("4.1.1")
        .containsKeys(METADATA, GROUP, TRANSACTION, ELIGIBLE_REPLICAS)
        .doesNotContainKey(SHARE);
  }

  @Test
  void includesOnlyKnownFeaturesOfKafka43() {
    Map<String, Integer> supported =
        Map.of(
            METADATA,
            30,
            GROUP,
            1,
            TRANSACTION,
            2,
            ELIGIBLE_REPLICAS,
            1,
            SHARE,
            1,
            STREAMS,
            1,
            "kraft.version",
            1,
            "unknown.version",
            1);

    assertThat(of(supported))
        .containsOnlyKeys(METADATA, GROUP, TRANSACTION, ELIGIBLE_REPLICAS, SHARE, STREAMS);
  }
}
