package dev.slipway.core.internal.version;

import java.util.Optional;

/**
 * The defects of Kafka that Slipway avoids. {@link KafkaRelease} knows which versions have them.
 */
public enum KafkaDefect {
  /**
   * Any dynamic default of topics makes a broker forget a retention in hours or minutes. It then
   * deletes records after seven days, and still reports the configured value.
   */
  RETENTION_RESET("KAFKA-17584"),

  /**
   * The group coordinator keeps a buffer of {@code message.max.bytes} for each of its partitions,
   * which can exhaust the heap.
   */
  COORDINATOR_BUFFERS("KAFKA-19427"),

  /**
   * The minimum of 1 MiB for {@code log.segment.bytes} doesn't apply to a topic's {@code
   * segment.bytes}. Versions without this defect can't load a topic with a smaller value.
   */
  UNCHECKED_SEGMENT_SIZE("KAFKA-19080"),

  /**
   * A setting that Kafka 4 has removed stays in the metadata of its topic. The controller then
   * refuses each change of the topic's other settings.
   */
  REMOVED_TOPIC_SETTINGS("KAFKA-19851");

  private final String id;

  KafkaDefect(String id) {
    this.id = id;
  }

  /** Returns the key in Kafka's issue tracker. */
  public String id() {
    return id;
  }

  /**
   * Checks whether a version has this defect. A version of two numbers may be any patch release,
   * and one before the known releases has the defects of the first.
   */
  public boolean affects(String version) {
    Optional<Version> parsed = Version.of(version);
    KafkaRelease first = KafkaRelease.all().get(0);
    return parsed
        .flatMap(known ->
            known.compareTo(first.version()) < 0 ? Optional.of(first) : KafkaRelease.of(version))
        .map(release -> release.defects().get(id))
        .filter(fixed -> fixed.map(patch -> parsed.orElseThrow().compareTo(patch) < 0).orElse(true))
        .isPresent();
  }
}
