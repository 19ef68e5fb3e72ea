package dev.slipway.backup;

import dev.slipway.backup.ClusterSnapshot.Topic;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.problem.BackupException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;

/** Refuses a restore that would mix the records of a backup with others. */
record RestoreChecks(ClusterSnapshot snapshot) {
  /**
   * Returns true if the cluster has an interrupted restore of this backup, and false if it is
   * empty.
   *
   * @param markerTopics the topics that mark restores
   * @param written the end offsets of all other topics
   * @throws BackupException in any other case
   */
  boolean continuesRestore(
      Set<String> markerTopics,
      Map<TopicPartition, Long> written,
      Map<String, TopicDescription> there) {
    boolean continues = markerTopics.equals(Set.of(TopicRestorer.RESTORE_MARKER + snapshot.id()));
    if (!continues) {
      requireEmpty(markerTopics, written);
    }
    requireNoMorePartitions(there);
    return continues;
  }

  private static void requireEmpty(Set<String> markerTopics, Map<TopicPartition, Long> written) {
    Map<String, Long> own = new TreeMap<>();
    written.forEach((partition, end) -> own.merge(partition.topic(), end, Long::sum));
    own.values().removeIf(records -> records == 0);
    if (!markerTopics.isEmpty()) {
      throw new BackupException(
          "the cluster has an unfinished restore of another backup; nothing was changed\n  fix: finish that restore, or use a new cluster");
    }
    if (!own.isEmpty()) {
      throw new BackupException(
          "a restore needs empty topics, but the cluster already has records in "
              + ShortList.of(List.copyOf(own.keySet()), 10)
              + "; nothing was changed\n  fix: restore into a new cluster. If you accept the loss of their records, you can delete these topics instead, with "
              + Operation.DELETE_TOPICS);
    }
  }

  /**
   * Rejects topics with more partitions than in the backup, because the partition of a key depends
   * on their number.
   */
  private void requireNoMorePartitions(Map<String, TopicDescription> there) {
    List<String> more = new ArrayList<>();
    for (Topic topic : snapshot.topics()) {
      TopicDescription known = there.get(topic.name());
      if (known != null && known.partitions().size() > topic.partitions().size()) {
        more.add(
            "%s: %d partitions (expected: %d, as in the backup)"
                .formatted(topic.name(), known.partitions().size(), topic.partitions().size()));
      }
    }
    if (!more.isEmpty()) {
      throw new BackupException(
          String.join("; ", more)
              + "; nothing was changed\n  fix: restore into a new cluster. If you accept the loss of their settings and any records, you can delete these topics instead");
    }
  }

  /** Refuses end offsets that differ from the numbers of restored records. */
  static void requireAlone(Map<TopicPartition, Long> restored, Map<TopicPartition, Long> found) {
    Map<TopicPartition, Long> ends = new TreeMap<>(PartitionNames.IN_ORDER);
    ends.putAll(found);
    ends.entrySet().removeIf(end -> end.getValue().equals(restored.getOrDefault(end.getKey(), 0L)));
    if (!ends.isEmpty()) {
      throw new BackupException(
          "another client has written to restored partitions; their end offsets are "
              + ends
              + ", which differ from the backup"
              + RestoreProgress.OTHER_PRODUCER_FIX);
    }
  }
}
