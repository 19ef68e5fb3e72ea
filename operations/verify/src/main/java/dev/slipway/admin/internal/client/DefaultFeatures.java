package dev.slipway.admin.internal.client;

import dev.slipway.core.internal.version.KafkaRelease;
import java.util.Map;
import java.util.TreeMap;

/**
 * The features that a new cluster has by default. Nodes may support more: eligible leader replicas
 * are supported by Kafka 4.0 and share groups by 4.1, both as a preview.
 *
 * @see <a
 *     href="https://github.com/apache/kafka/tree/4.3.1/server-common/src/main/java/org/apache/kafka/server/common">Kafka:
 *     Feature, whose defaultLevel() is the source of these levels</a>
 */
final class DefaultFeatures {
  static final String METADATA = "metadata.version";

  private DefaultFeatures() {}

  /**
   * Returns the feature levels of a new cluster. Unknown features are omitted: they can be a
   * preview, and most features can't be disabled again.
   *
   * @param supported the newest level of each feature that all nodes support
   */
  static Map<String, Short> of(Map<String, Short> supported) {
    Map<String, Short> levels = new TreeMap<>();
    Short metadata = supported.get(METADATA);
    if (metadata == null) {
      return levels;
    }
    levels.put(METADATA, metadata);
    for (KafkaRelease release : KafkaRelease.all()) {
      for (KafkaRelease.Feature feature : release.features()) {
        if (feature.metadataLevel() <= metadata
            && supported.getOrDefault(feature.name(), (short) 0) >= feature.level()) {
          levels.put(feature.name(), (short) feature.level());
        }
      }
    }
    return levels;
  }
}
