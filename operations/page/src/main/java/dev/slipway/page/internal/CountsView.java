package dev.slipway.page.internal;

import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.internal.time.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeProducersResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Calculates the number of records of each topic from its offsets, without reading records. That is
 * an upper bound if the topic is compacted or has transaction markers. For use by one thread.
 */
final class CountsView {
  private static final Duration POLICIES_VALID_FOR = Duration.ofSeconds(30);

  private final PageClients clients;
  private final TopicsView topics;
  private final Map<TopicPartition, Log> logs = new HashMap<>();
  private final Map<String, Boolean> compacted = new HashMap<>();
  private final Deadline policies = Deadline.exact(POLICIES_VALID_FOR);

  CountsView(PageClients clients, TopicsView topics) {
    this.clients = clients;
    this.topics = topics;
  }

  /**
   * Returns the numbers by topic. A partition whose leader doesn't respond has its last known
   * number, and makes the number of its topic old. A topic is left out if the number of one of its
   * partitions was never known.
   */
  Map<String, Object> read() {
    TopicsView.Offsets offsets = topics.offsets();
    Map<TopicPartition, Log> readable = update(offsets);
    readStarts(readable);
    readTransactions(readable);
    readPolicies(readable.keySet());
    Map<String, Object> counts = new HashMap<>();
    for (TopicDescription topic : offsets.topics()) {
      List<Log> known =
          topic.partitions().stream()
              .map(info -> logs.get(new TopicPartition(topic.name(), info.partition())))
              .filter(log -> log != null && (log.end == 0 || log.start >= 0))
              .toList();
      if (known.size() == topic.partitions().size()) {
        boolean mayHaveGaps = compacted.getOrDefault(topic.name(), true);
        counts.put(
            topic.name(),
            Map.of(
                "records",
                known.stream().mapToLong(Log::offsets).sum(),
                "end",
                known.stream().mapToLong(log -> log.end).sum(),
                "old",
                known.stream().anyMatch(log -> log.isOld),
                "exact",
                known.stream()
                    .allMatch(
                        log -> log.offsets() == 0 || (!mayHaveGaps && log.plainUntil == log.end))));
      }
    }
    return counts;
  }

  /** Takes over the end offsets, and returns the partitions that have records and a current end. */
  private Map<TopicPartition, Log> update(TopicsView.Offsets offsets) {
    Map<String, Uuid> ids = offsets.ids();
    for (TopicPartition partition : List.copyOf(logs.keySet())) {
      if (!Objects.requireNonNull(logs.get(partition)).topicId.equals(ids.get(partition.topic()))) {
        logs.remove(partition);
        compacted.remove(partition.topic());
      }
    }
    Map<TopicPartition, Log> readable = new HashMap<>();
    offsets
        .ends()
        .forEach((partition, end) -> {
          Log log =
              logs.computeIfAbsent(
                  partition, first -> new Log(Objects.requireNonNull(ids.get(partition.topic()))));
          log.end = end;
          log.isOld = !offsets.current().contains(partition);
          if (log.offsets() > 0 && !log.isOld) {
            readable.put(partition, log);
          }
        });
    return readable;
  }

  private void readStarts(Map<TopicPartition, Log> readable) {
    Map<TopicPartition, Long> starts = clients.offsets(readable.keySet(), OffsetSpec.earliest());
    readable.forEach((partition, log) -> {
      log.start = starts.getOrDefault(partition, log.start);
      log.isOld = !starts.containsKey(partition);
    });
  }

  /** Checks the producers of the partitions that have grown. */
  private void readTransactions(Map<TopicPartition, Log> readable) {
    Map<TopicPartition, Log> grown = new HashMap<>(readable);
    grown.values().removeIf(log -> log.hasMarkers || log.plainUntil == log.end);
    DescribeProducersResult producers = clients.admin().describeProducers(grown.keySet());
    grown.forEach((partition, log) ->
        PageClients.ifAvailable(producers.partitionResult(partition))
            .ifPresent(state -> {
              if (state.activeProducers().stream().anyMatch(CountsView::hasMarker)) {
                log.hasMarkers = true;
              } else {
                log.plainUntil = log.end;
              }
            }));
  }

  /** Checks whether a producer has ended a transaction, which sets the coordinator's epoch. */
  private static boolean hasMarker(ProducerState producer) {
    return producer.coordinatorEpoch().orElse(-1) >= 0;
  }

  private void readPolicies(Set<TopicPartition> partitions) {
    boolean outdated = policies.passed();
    if (outdated) {
      policies.restart();
    }
    new TopicReader(clients.kafka())
        .requestSettings(
            partitions.stream()
                .map(TopicPartition::topic)
                .filter(topic -> outdated || !compacted.containsKey(topic))
                .collect(Collectors.toSet()))
        .values()
        .forEach((topic, settings) ->
            PageClients.ifAvailable(settings)
                .map(config -> config.get(TopicConfig.CLEANUP_POLICY_CONFIG))
                .map(ConfigEntry::value)
                .map(policy -> policy.contains(TopicConfig.CLEANUP_POLICY_COMPACT))
                // The gaps stay if compaction is switched off.
                .ifPresent(now -> compacted.merge(topic.name(), now, Boolean::logicalOr)));
  }

  /** The last known state of a partition. */
  private static final class Log {
    private final Uuid topicId;
    private long start = -1;
    private long end;

    /** The offset before which there is no transaction marker. */
    private long plainUntil;

    private boolean hasMarkers;

    /** A marker that an offset is from an earlier read. */
    private boolean isOld;

    Log(Uuid topicId) {
      this.topicId = topicId;
    }

    long offsets() {
      return Math.max(0, end - Math.max(0, start));
    }
  }
}
