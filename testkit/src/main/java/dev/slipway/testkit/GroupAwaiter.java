package dev.slipway.testkit;

import dev.slipway.core.probe.TimeLimit;
import dev.slipway.verify.PartitionLeaders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Waits for a state of a consumer group. Kafka has no events for groups, so it is read at
 * intervals.
 */
record GroupAwaiter(Admin admin, String group, String topic, TimeLimit limit) {
  private static final Duration INTERVAL = Duration.ofMillis(50);

  void assignment() {
    await(
        "all partitions are assigned",
        () -> {
          ConsumerGroupDescription described =
              result(admin.describeConsumerGroups(List.of(group)).all()).values().iterator().next();
          List<TopicPartition> missing = new ArrayList<>(partitions());
          described
              .members()
              .forEach(member -> missing.removeAll(member.assignment().topicPartitions()));
          return Optional.of(described.members().size() + " members, and none for " + missing)
              .filter(seen -> !missing.isEmpty());
        });
  }

  void noLag(Connections connections) {
    Consumer<byte[], byte[]> reader = connections.newConsumer();
    await(
        "no lag",
        () -> {
          Map<TopicPartition, OffsetAndMetadata> committed =
              result(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
          List<String> behind = new ArrayList<>();
          synchronized (reader) {
            List<TopicPartition> partitions = partitions();
            Map<TopicPartition, Long> starts =
                reader.beginningOffsets(partitions, Connections.offsetsTimeout(limit));
            Map<TopicPartition, Long> ends =
                reader.endOffsets(partitions, Connections.offsetsTimeout(limit));
            for (TopicPartition partition : partitions) {
              OffsetAndMetadata offset = committed.get(partition);
              long position = offset == null ? starts.getOrDefault(partition, 0L) : offset.offset();
              long end = ends.getOrDefault(partition, 0L);
              if (position < end && hasRecords(reader, partition, position, end)) {
                behind.add(
                    partition
                        + (offset == null ? " has no committed offset" : " is at " + position)
                        + ", and ends at "
                        + end);
              }
            }
          }
          return Optional.of(String.join("; ", behind)).filter(seen -> !seen.isEmpty());
        });
  }

  /**
   * Checks for records between two offsets. Markers and aborted records of transactions have
   * offsets that a group may never commit.
   */
  private boolean hasRecords(
      Consumer<byte[], byte[]> reader, TopicPartition partition, long from, long end) {
    reader.assign(List.of(partition));
    reader.seek(partition, from);
    while (reader.position(partition, limit.left()) < end) {
      if (!reader.poll(INTERVAL).isEmpty() || limit.passed()) {
        return true;
      }
    }
    return false;
  }

  private List<TopicPartition> partitions() {
    return PartitionLeaders.of(
            topic,
            result(admin.describeTopics(List.of(topic)).allTopicNames())
                .values()
                .iterator()
                .next()
                .partitions()
                .size())
        .toList();
  }

  private <T> T result(Future<T> request) {
    return Connections.result("it can't be read", request, limit);
  }

  /** Waits until a check has nothing to report. The group and the topic may not exist yet. */
  private void await(String expectation, Supplier<Optional<String>> check) {
    String seen = "no response";
    do {
      try {
        Optional<String> now = check.get();
        if (now.isEmpty()) {
          return;
        }
        seen = now.get();
      } catch (IllegalStateException | TimeoutException e) {
        if (e.getCause() instanceof AuthorizationException
            || e.getCause() instanceof AuthenticationException) {
          throw e;
        }
        // Requests round their time down, so the last one can time out just before the limit.
        if (limit.left().compareTo(INTERVAL) > 0) {
          seen = String.valueOf(e.getMessage());
        }
      }
    } while (limit.sleep(INTERVAL));
    throw new AssertionError(
        "group "
            + group
            + " of topic "
            + topic
            + " after "
            + limit.limit().toMillis()
            + " ms: "
            + seen
            + " (expected: "
            + expectation
            + ")");
  }
}
