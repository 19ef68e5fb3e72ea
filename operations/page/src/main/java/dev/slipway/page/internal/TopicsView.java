package dev.slipway.page.internal;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.plan.ClusterPlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Reads the brokers, and the topics with their partitions. */
final class TopicsView {
  /** The number of topics in the table. */
  private static final int MAX_TOPICS = 200;

  /** The number of topics whose offsets are read, besides the internal ones. */
  private static final int MAX_READ_TOPICS = 2_000;

  private final PageClients clients;
  private volatile Offsets offsets = Offsets.unread();

  TopicsView(PageClients clients) {
    this.clients = clients;
  }

  /** Returns the last known end offsets. */
  Offsets offsets() {
    return offsets;
  }

  static boolean isInternal(String topic) {
    return topic.startsWith("__");
  }

  Map<String, Object> read() {
    KafkaRequests kafka = clients.kafka();
    Admin admin = kafka.admin();
    DescribeClusterResult cluster = admin.describeCluster();
    List<String> names =
        new TopicReader(kafka)
            .names().stream()
                .filter(name -> !name.equals(ClusterPlan.PROBE_TOPIC))
                .sorted(
                    Comparator.comparing(TopicsView::isInternal)
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    List<String> shown =
        Stream.concat(
                names.stream().limit(MAX_READ_TOPICS),
                names.stream().skip(MAX_READ_TOPICS).filter(TopicsView::isInternal))
            .toList();
    List<TopicDescription> topics = new ArrayList<>(new TopicReader(kafka).existing(shown));
    topics.sort(Comparator.comparing(topic -> isInternal(topic.name())));
    readEnds(topics);
    return Map.of(
        "brokers",
        ids(kafka.await(cluster.nodes())),
        "controller",
        id(kafka.await(cluster.controller())),
        "omitted",
        Math.max(0, names.size() - MAX_TOPICS),
        "unread",
        names.stream().skip(MAX_READ_TOPICS).filter(name -> !isInternal(name)).count(),
        "names",
        names,
        "leader",
        quorumLeader(admin),
        "topics",
        topics.stream()
            .limit(MAX_TOPICS)
            .map(topic ->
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
    Offsets before = offsets;
    Map<String, Uuid> ids = before.ids();
    Set<TopicPartition> withLeader = new HashSet<>();
    for (TopicDescription topic : topics) {
      for (TopicPartitionInfo info : topic.partitions()) {
        TopicPartition partition = new TopicPartition(topic.name(), info.partition());
        Optional.ofNullable(before.ends().get(partition))
            .filter(former -> topic.topicId().equals(ids.get(topic.name())))
            .ifPresent(former -> next.put(partition, former));
        if (id(info.leader()) >= 0) {
          withLeader.add(partition);
        }
      }
    }
    Map<TopicPartition, Long> current = clients.offsets(withLeader, OffsetSpec.latest());
    next.putAll(current);
    offsets = new Offsets(before.version() + 1, topics, next, current.keySet());
  }

  private Map<String, Object> partition(String topic, TopicPartitionInfo info) {
    TopicPartition partition = new TopicPartition(topic, info.partition());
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
        offsets.ends().getOrDefault(partition, -1L),
        "old",
        !offsets.current().contains(partition));
  }

  /**
   * Returns the id of the active KRaft controller; -1 if there is none, or the client is too old to
   * read it.
   */
  private int quorumLeader(Admin admin) {
    try {
      return clients.hasQuorum()
          ? PageClients.ifAvailable(admin.describeMetadataQuorum().quorumInfo())
              .map(QuorumInfo::leaderId)
              .orElse(-1)
          : -1;
    } catch (LinkageError beforeThreeThree) {
      return -1;
    }
  }

  private static int id(@Nullable Node node) {
    return node == null ? -1 : node.id();
  }

  private static List<Integer> ids(Collection<Node> nodes) {
    return nodes.stream().map(Node::id).sorted().toList();
  }

  /**
   * The topics, and the last known end offsets of their partitions.
   *
   * @param version the number of reads so far
   * @param current the partitions whose end offset is from the last read
   */
  record Offsets(
      long version,
      List<TopicDescription> topics,
      Map<TopicPartition, Long> ends,
      Set<TopicPartition> current) {
    static Offsets unread() {
      return new Offsets(0, List.of(), Map.of(), Set.of());
    }

    boolean isRead() {
      return version > 0;
    }

    Map<String, Uuid> ids() {
      return topics.stream()
          .collect(Collectors.toMap(TopicDescription::name, TopicDescription::topicId));
    }
  }
}
