package dev.slipway.it.simulation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * The rules by which one broker deletes the records of one topic. They assume the worst case: each
 * record has a segment of its own, and no younger segment precedes it.
 *
 * @param millis the retention by time; negative if there is none
 * @param bytes the retention by size; negative if there is none
 */
record Cleanup(long millis, long bytes, boolean compacts) {

  /** Returns the rules that follow from the effective settings of a broker and those of a topic. */
  static Cleanup of(Map<String, String> ofBroker, Map<String, String> ofTopic) {
    Map<String, String> settings = KafkaModel.topicDefaults(ofBroker);
    settings.putAll(ofTopic);
    String policy = settings.getOrDefault("cleanup.policy", "");
    ToLongFunction<String> limit =
        name -> policy.contains("delete") ? Long.parseLong(settings.getOrDefault(name, "")) : -1;
    return new Cleanup(
        limit.applyAsLong("retention.ms"),
        limit.applyAsLong("retention.bytes"),
        policy.contains("compact"));
  }

  /** Returns the records of a log that the broker deletes now. */
  List<StoredRecord> expired(List<StoredRecord> log) {
    long now = Instant.now().toEpochMilli();
    List<StoredRecord> expired = new ArrayList<>();
    Set<String> laterKeys = new HashSet<>();
    long laterBytes = 0;
    for (int index = log.size() - 1; index >= 0; index--) {
      StoredRecord record = log.get(index);
      boolean isReplaced = !laterKeys.add(record.key());
      if ((compacts && isReplaced)
          || (millis >= 0 && now - record.timestamp() > millis)
          || (bytes >= 0 && laterBytes >= bytes)) {
        expired.add(0, record);
      }
      laterBytes += record.bytes();
    }
    return expired;
  }

  @Override
  public String toString() {
    return "retention.ms=%d, retention.bytes=%d%s"
        .formatted(millis, bytes, compacts ? " and compaction" : "");
  }
}
