package dev.slipway.kubernetes.internal.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Reads the metadata that only an admin client provides. It connects at its first request. */
final class AdminReader implements AutoCloseable {

  private static final String UNCLEAN = "unclean.leader.election.enable";

  private final CatchUpAgent agent;

  /** The client of all checks until one fails. Each new client logs all its settings. */
  private @Nullable Admin client;

  AdminReader(CatchUpAgent agent) {
    this.agent = agent;
  }

  /**
   * Reads the view of the cluster, for a Kafka that lacks the classes of {@link BrokerConnections}.
   */
  ClusterView cluster(String bootstrap) throws IOException {
    Admin admin = admin(bootstrap);
    try {
      Map<Integer, String> brokers = new HashMap<>();
      admin
          .describeCluster()
          .nodes()
          .get()
          .forEach(node -> brokers.put(node.id(), node.host() + ":" + node.port()));
      List<PartitionState> partitions = new ArrayList<>();
      for (TopicDescription topic : CatchUpAgent.topics(admin)) {
        for (TopicPartitionInfo info : topic.partitions()) {
          Node leader = info.leader();
          partitions.add(
              new PartitionState(
                  topic.name(),
                  info.partition(),
                  ClusterView.topicId(topic.topicId()),
                  leader == null || leader.isEmpty() ? -1 : leader.id(),
                  ids(info.replicas()),
                  ids(info.isr())));
        }
      }
      return new ClusterView(brokers, partitions);
    } catch (ExecutionException | InterruptedException e) {
      throw failure(e);
    }
  }

  /** Returns partitions with their rules of election. An unknown setting allows unclean ones. */
  List<PartitionState> withElections(List<PartitionState> partitions, int broker, String bootstrap)
      throws IOException {
    // A replica in sync is elected by any rule.
    Set<String> topics =
        partitions.stream()
            .filter(partition -> !partition.inSync.contains(broker))
            .map(PartitionState::topic)
            .collect(Collectors.toSet());
    if (topics.isEmpty()) {
      return partitions;
    }
    Admin admin = admin(bootstrap);
    Map<String, List<Integer>> lastLeaders = new HashMap<>();
    Set<String> onlyClean = new HashSet<>();
    try {
      for (TopicDescription topic : CatchUpAgent.topics(admin, topics)) {
        topic
            .partitions()
            .forEach(
                info -> lastLeaders.put(topic.name() + "-" + info.partition(), lastLeaders(info)));
      }
      admin
          .describeConfigs(
              topics.stream()
                  .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                  .collect(Collectors.toList()))
          .all()
          .get()
          .forEach((topic, settings) -> {
            if (settings.get(UNCLEAN) != null && "false".equals(settings.get(UNCLEAN).value())) {
              onlyClean.add(topic.name());
            }
          });
    } catch (ExecutionException | InterruptedException e) {
      throw failure(e);
    }
    return partitions.stream()
        .map(one ->
            one.withElection(
                lastLeaders.getOrDefault(one.name, List.of()), !onlyClean.contains(one.topic)))
        .collect(Collectors.toList());
  }

  private static List<Integer> lastLeaders(TopicPartitionInfo partition) {
    try {
      return partition.lastKnownElr() == null ? List.of() : ids(partition.lastKnownElr());
    } catch (NoSuchMethodError ofOlderKafka) {
      return List.of();
    }
  }

  private static List<Integer> ids(Collection<Node> nodes) {
    return nodes.stream().map(Node::id).collect(Collectors.toList());
  }

  private Admin admin(String bootstrap) {
    Admin admin = client;
    if (admin == null) {
      Map<String, Object> settings = agent.clientSettings(bootstrap);
      settings.put("request.timeout.ms", "10000");
      settings.put("default.api.timeout.ms", "20000");
      admin = Admin.create(settings);
      client = admin;
    }
    return admin;
  }

  private IOException failure(Exception cause) {
    close();
    if (cause instanceof InterruptedException) {
      Thread.currentThread().interrupt();
    }
    return new IOException(cause.getMessage(), cause);
  }

  @Override
  public void close() {
    if (client != null) {
      client.close(Duration.ZERO);
      client = null;
    }
  }
}
