package dev.slipway.page;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Reads the consumer groups, with their lag for each topic. */
record GroupsView(PageClients clients, TopicsView topics) {
  private static final int MAX_GROUPS = 100;

  List<Map<String, Object>> read() {
    Admin admin = clients.admin();
    List<String> names =
        clients.kafka().await(admin.listConsumerGroups().all()).stream()
            .map(ConsumerGroupListing::groupId)
            .sorted()
            .limit(MAX_GROUPS)
            .toList();
    var offsets =
        names.stream()
            .map(name -> admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata())
            .toList();
    var descriptions =
        names.stream().map(admin.describeConsumerGroups(names).describedGroups()::get).toList();
    return IntStream.range(0, names.size())
        .mapToObj(i ->
            Map.<String, Object>of(
                "name",
                names.get(i),
                "members",
                PageClients.ifAvailable(descriptions.get(i))
                    .map(group -> Integer.toString(group.members().size()))
                    .orElse("?"),
                "lag",
                PageClients.ifAvailable(offsets.get(i))
                    .map(this::lag)
                    .orElse(List.of(Map.of("text", "no coordinator")))))
        .toList();
  }

  /** Returns the lag of each topic, with that of its partitions. */
  private List<Map<String, Object>> lag(Map<TopicPartition, OffsetAndMetadata> committed) {
    Map<TopicPartition, Long> ends = topics.offsets().ends();
    Map<String, Map<Integer, List<Long>>> lag = new TreeMap<>();
    committed.forEach((partition, offset) -> {
      Long end = ends.get(partition);
      if (end != null && offset != null) {
        lag.computeIfAbsent(partition.topic(), first -> new TreeMap<>())
            .put(
                partition.partition(),
                List.of(
                    (long) partition.partition(),
                    offset.offset(),
                    end,
                    Math.max(0, end - offset.offset())));
      }
    });
    return lag.entrySet().stream()
        .map(topic ->
            Map.<String, Object>of(
                "text",
                topic.getKey()
                    + ": "
                    + topic.getValue().values().stream()
                        .mapToLong(partition -> partition.get(3))
                        .sum(),
                "topic",
                topic.getKey(),
                "partitions",
                List.copyOf(topic.getValue().values())))
        .toList();
  }
}
