package dev.slipway.page;

import dev.slipway.core.plan.ClusterPlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Reads the brokers, and the topics with their partitions. */
final class TopicsView {
  private static final int MOST_TOPICS = 200;

  private final PageClients clients;
  private volatile Map<TopicPartition, Long> ends = Map.of();

  TopicsView(PageClients clients) {
    this.clients = clients;
  }

  /** Returns the last known end offsets. */
  Map<TopicPartition, Long> ends() {
    return ends;
  }

  static boolean isInternal(String topic) {
    return topic.startsWith("__");
  }

  Map<String, Object> read() throws ExecutionException, InterruptedException {
    Admin admin = clients.admin();
    DescribeClusterResult cluster = admin.describeCluster();
    List<String> names =
        admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get().stream()
            .filter(name -> !name.equals(ClusterPlan.PROBE_TOPIC))
            .sorted(
                Comparator.comparing(TopicsView::isInternal)
                    .thenComparing(Comparator.naturalOrder()))
            .toList();
    List<String> shown = names.stream().limit(MOST_TOPICS).toList();
    List<TopicDescription> topics = new ArrayList<>();
    for (KafkaFuture<TopicDescription> topic :
        shown.stream().map(admin.describeTopics(shown).topicNameValues()::get).toList()) {
      try {
        topics.add(topic.get());
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
          throw e;
        }
      }
    }
    readEnds(topics);
    return Map.of(
        "brokers",
        ids(cluster.nodes().get()),
        "controller",
        id(cluster.controller().get()),
        "omitted",
        names.size() - shown.size(),
        "topics",
        topics.stream()
            .map(
                topic ->
                    Map.of(
                        "name",
                        topic.name(),
                        "partitions",
                        topic.partitions().stream()
                            .map(partition -> partition(topic.name(), partition))
                            .toList()))
            .toList());
  }

  private void readEnds(List<TopicDescription> topics) {
    Map<TopicPartition, Long> next = new HashMap<>();
    Map<TopicPartition, OffsetSpec> withLeader = new HashMap<>();
    for (TopicDescription topic : topics) {
      for (TopicPartitionInfo info : topic.partitions()) {
        TopicPartition partition = new TopicPartition(topic.name(), info.partition());
        Optional.ofNullable(ends.get(partition)).ifPresent(former -> next.put(partition, former));
        if (id(info.leader()) >= 0) {
          withLeader.put(partition, OffsetSpec.latest());
        }
      }
    }
    ListOffsetsResult offsets = clients.admin().listOffsets(withLeader);
    withLeader
        .keySet()
        .forEach(
            partition ->
                PageClients.ifAvailable(offsets.partitionResult(partition))
                    .ifPresent(end -> next.put(partition, end.offset())));
    ends = next;
  }

  private Map<String, Object> partition(String topic, TopicPartitionInfo info) {
    return Map.of(
        "number",
        info.partition(),
        "leader",
        id(info.leader()),
        "replicas",
        ids(info.replicas()),
        "inSync",
        ids(info.isr()),
        "end",
        ends.getOrDefault(new TopicPartition(topic, info.partition()), -1L));
  }

  private static int id(@Nullable Node node) {
    return node == null ? -1 : node.id();
  }

  private static List<Integer> ids(Collection<Node> nodes) {
    return nodes.stream().map(Node::id).sorted().toList();
  }
}
