package dev.slipway.page.internal;

import dev.slipway.admin.internal.request.TopicReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ConsumerGroupListing;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads the consumer groups, with their lag for each topic in which they have a commit or an
 * assigned partition. A partition without a commit counts from its first record.
 */
record GroupsView(PageClients clients, TopicsView topics) {
  private static final int MAX_GROUPS = 100;
  private static final String OFFSETS_TOPIC = "__consumer_offsets";

  /** The value of an offset or a lag that is missing. */
  private static final long NONE = -1;

  Map<String, Object> read() {
    List<String> names =
        clients.kafka().await(clients.admin().listConsumerGroups().all()).stream()
            .map(ConsumerGroupListing::groupId)
            .sorted()
            .toList();
    List<Group> groups = describe(names.stream().limit(MAX_GROUPS).toList());
    TopicsView.Offsets offsets = topics.offsets();
    Map<String, List<TopicPartition>> partitions =
        offsets.topics().stream()
            .collect(
                Collectors.toMap(
                    TopicDescription::name,
                    topic -> TopicReader.partitions(topic.name(), topic.partitions().size())));
    Logs logs = new Logs(offsets, partitions, readStarts(groups, offsets, partitions));
    return Map.of(
        "groups",
        groups.stream().map(group -> fields(group, logs)).toList(),
        "omitted",
        names.size() - groups.size(),
        // No broker lists the groups of a partition without a leader.
        "incomplete",
        !offsets.current().containsAll(partitions.getOrDefault(OFFSETS_TOPIC, List.of())));
  }

  private List<Group> describe(List<String> names) {
    Admin admin = clients.admin();
    var offsets =
        names.stream()
            .map(name -> admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata())
            .toList();
    var descriptions =
        names.stream().map(admin.describeConsumerGroups(names).describedGroups()::get).toList();
    List<Group> groups = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      groups.add(
          new Group(
              names.get(i),
              PageClients.ifAvailable(descriptions.get(i)),
              PageClients.ifAvailable(offsets.get(i))));
    }
    return groups;
  }

  /** Reads the first offsets of the partitions in which a group has no commit. */
  private Map<TopicPartition, Long> readStarts(
      List<Group> groups,
      TopicsView.Offsets offsets,
      Map<String, List<TopicPartition>> partitions) {
    return clients.offsets(
        groups.stream()
            .flatMap(group ->
                group.topics().stream()
                    .flatMap(topic -> partitions.getOrDefault(topic, List.of()).stream())
                    .filter(partition -> group.committed(partition) == NONE))
            .filter(partition -> offsets.ends().getOrDefault(partition, 0L) > 0)
            .filter(offsets.current()::contains)
            .collect(Collectors.toSet()),
        OffsetSpec.earliest());
  }

  private static Map<String, Object> fields(Group group, Logs logs) {
    Map<String, Object> fields = new HashMap<>(Map.of("name", group.name()));
    group.description().ifPresent(found -> fields.put("members", found.members().size()));
    if (group.description().isPresent() && group.commits().isPresent()) {
      fields.put("topics", group.topics().stream().map(topic -> logs.lag(group, topic)).toList());
    }
    return fields;
  }

  /** A group, whose description and commits are empty if its coordinator doesn't respond. */
  private record Group(
      String name,
      Optional<ConsumerGroupDescription> description,
      Optional<Map<TopicPartition, OffsetAndMetadata>> commits) {

    Set<String> topics() {
      Set<String> topics = new TreeSet<>();
      commits.ifPresent(all -> all.keySet().forEach(partition -> topics.add(partition.topic())));
      description.stream()
          .flatMap(found -> found.members().stream())
          .flatMap(member -> member.assignment().topicPartitions().stream())
          .forEach(partition -> topics.add(partition.topic()));
      return topics;
    }

    long committed(TopicPartition partition) {
      return commits.map(all -> all.get(partition)).map(OffsetAndMetadata::offset).orElse(NONE);
    }
  }

  /** The partitions of each topic, with their known offsets. */
  private record Logs(
      TopicsView.Offsets offsets,
      Map<String, List<TopicPartition>> partitions,
      Map<TopicPartition, Long> starts) {

    /** Returns the commit, the end and the lag of each partition, and whether an end is old. */
    Map<String, Object> lag(Group group, String topic) {
      List<TopicPartition> all = partitions.getOrDefault(topic, List.of());
      return Map.of(
          "name",
          topic,
          "old",
          !offsets.current().containsAll(all),
          "partitions",
          all.stream().map(partition -> lag(partition, group.committed(partition))).toList());
    }

    private Map<String, Long> lag(TopicPartition partition, long committed) {
      long end = offsets.ends().getOrDefault(partition, NONE);
      long next =
          committed != NONE ? committed : end == 0 ? 0 : starts.getOrDefault(partition, NONE);
      return Map.of(
          "committed", committed,
          "end", end,
          "lag", end == NONE || next == NONE ? NONE : Math.max(0, end - next));
    }
  }
}
