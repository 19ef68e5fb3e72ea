package dev.slipway.page;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of all topics as they arrive. It skips records if they arrive faster than a
 * person can read them. For use by one thread.
 */
final class RecordsView {
  private static final int MAX_PARTITIONS = 1_000;

  private final PageClients clients;
  private final TopicsView topics;
  private final LatestRecords latest;
  private final Map<TopicPartition, Long> positions = new HashMap<>();
  private final Map<String, Uuid> ids = new HashMap<>();
  private @Nullable Consumer<byte[], byte[]> consumer;

  RecordsView(PageClients clients, TopicsView topics, LatestRecords latest) {
    this.latest = latest;
    this.clients = clients;
    this.topics = topics;
  }

  List<Map<String, Object>> read() {
    TopicsView.Offsets offsets = topics.offsets();
    removeReplaced(offsets.ids());
    Map<TopicPartition, Long> ends =
        offsets.ends().entrySet().stream()
            .filter(end -> end.getValue() > 0 && !TopicsView.isInternal(end.getKey().topic()))
            .limit(MAX_PARTITIONS)
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    positions.keySet().retainAll(ends.keySet());
    if (!ends.isEmpty()) {
      List<ConsumerRecord<byte[], byte[]>> arrived = new ArrayList<>();
      assign(ends).poll(Duration.ofMillis(100)).forEach(arrived::add);
      // Producers choose timestamps, so these order only the records of one read.
      arrived.sort(Comparator.comparingLong(ConsumerRecord::timestamp));
      arrived.forEach(this::add);
    }
    return latest.containing(new SearchText(""));
  }

  /** Removes what was read of topics that were deleted and created again. */
  private void removeReplaced(Map<String, Uuid> present) {
    present.forEach((topic, id) -> {
      Uuid former = ids.put(topic, id);
      if (former != null && !former.equals(id)) {
        positions.keySet().removeIf(partition -> partition.topic().equals(topic));
        latest.remove(topic);
      }
    });
    ids.keySet().retainAll(present.keySet());
  }

  private Consumer<byte[], byte[]> assign(Map<TopicPartition, Long> ends) {
    Consumer<byte[], byte[]> reader = consumer == null ? clients.newConsumer(true) : consumer;
    consumer = reader;
    if (!reader.assignment().equals(ends.keySet())) {
      reader.assign(ends.keySet());
    }
    ends.forEach((partition, end) -> {
      long first = Math.max(0, end - LatestRecords.MAX_RECORDS);
      if (positions.getOrDefault(partition, -1L) < first) {
        reader.seek(partition, first);
        positions.put(partition, first);
      }
    });
    return reader;
  }

  private void add(ConsumerRecord<byte[], byte[]> record) {
    positions.merge(
        new TopicPartition(record.topic(), record.partition()), record.offset() + 1, Math::max);
    latest.add(record);
  }

  void close() {
    if (consumer != null) {
      consumer.close(Duration.ZERO);
    }
  }
}
