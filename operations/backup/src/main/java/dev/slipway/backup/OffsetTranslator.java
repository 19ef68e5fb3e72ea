package dev.slipway.backup;

import dev.slipway.backup.ClusterSnapshot.GroupOffset;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/**
 * Converts committed offsets of consumer groups to offsets of the restored partitions. A group
 * continues at the first record that it had not read. Records must be passed in their order.
 */
final class OffsetTranslator {
  private final Map<TopicPartition, Track> tracks = new HashMap<>();

  OffsetTranslator(Collection<GroupOffset> offsets) {
    offsets.stream()
        .sorted((one, other) -> Long.compare(one.offset(), other.offset()))
        .forEach(offset -> track(offset.of()).awaited.add(offset.offset()));
  }

  /** Returns the state of a partition. Get it once for a sequence of records. */
  Track track(TopicPartition partition) {
    return tracks.computeIfAbsent(partition, created -> new Track());
  }

  /** Returns the number of passed records of all partitions. */
  long passed() {
    return tracks.values().stream().mapToLong(track -> track.passed).sum();
  }

  /** Returns the number of passed records of each partition. */
  Map<TopicPartition, Long> counts() {
    Map<TopicPartition, Long> counts = new TreeMap<>(PartitionNames.IN_ORDER);
    tracks.forEach((partition, track) -> counts.put(partition, track.passed));
    return counts;
  }

  /** Returns the offset in the restored partition. All records must be passed before. */
  long of(GroupOffset offset) {
    Track track = track(offset.of());
    return track.found.getOrDefault(offset.offset(), track.passed);
  }

  /** The passed records of one partition. */
  static final class Track {
    private final Deque<Long> awaited = new ArrayDeque<>();
    private final Map<Long, Long> found = new HashMap<>();
    private long passed;

    /** Passes a record, and returns its offset in the restored partition. */
    long pass(long offset) {
      while (!awaited.isEmpty() && awaited.element() <= offset) {
        found.put(awaited.remove(), passed);
      }
      return passed++;
    }
  }
}
