package dev.slipway.page;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Reads the consumer groups, with their lag for each topic. */
record GroupsView(PageClients clients, TopicsView topics) {
  private static final int MOST_GROUPS = 100;

  List<Map<String, Object>> read() throws ExecutionException, InterruptedException {
    Admin admin = clients.admin();
    List<String> names =
        admin.listConsumerGroups().all().get().stream()
            .map(ConsumerGroupListing::groupId)
            .sorted()
            .limit(MOST_GROUPS)
            .toList();
    var offsets =
        names.stream()
            .map(name -> admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata())
            .toList();
    var descriptions =
        names.stream().map(admin.describeConsumerGroups(names).describedGroups()::get).toList();
    return IntStream.range(0, names.size())
        .mapToObj(
            i ->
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
                        .orElse(List.of("no coordinator"))))
        .toList();
  }

  private List<String> lag(Map<TopicPartition, OffsetAndMetadata> committed) {
    Map<String, Long> lag = new TreeMap<>();
    committed.forEach(
        (partition, offset) -> {
          Long end = topics.ends().get(partition);
          if (end != null && offset != null) {
            lag.merge(partition.topic(), Math.max(0, end - offset.offset()), Long::sum);
          }
        });
    return lag.entrySet().stream().map(topic -> topic.getKey() + ": " + topic.getValue()).toList();
  }
}
