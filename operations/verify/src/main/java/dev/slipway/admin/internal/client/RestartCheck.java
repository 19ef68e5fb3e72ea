package dev.slipway.admin.internal.client;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.internal.admin.PartitionSync;
import dev.slipway.core.internal.replica.PartitionReplicas;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** Reads the state of the other brokers before a restart, and passes it to {@link RestartRisks}. */
record RestartCheck(KafkaRequests kafka) {

  Optional<String> whyNotInformed(int broker) {
    QuorumInfo quorum = kafka.await(kafka.admin().describeMetadataQuorum().quorumInfo());
    Map<Integer, Long> caughtUp = new HashMap<>();
    Stream.concat(quorum.voters().stream(), quorum.observers().stream())
        .forEach(node ->
            caughtUp.merge(node.replicaId(), node.lastCaughtUpTimestamp().orElse(0), Math::max));
    return RestartRisks.whyNotInformed(
        broker, kafka.brokers().stream().map(Node::id).toList(), caughtUp);
  }

  Optional<String> whyNot(int broker) {
    // The minimum matters only for topics with another replica that is not in sync.
    List<TopicDescription> topics =
        RestartRisks.withOtherReplicaBehind(broker, new TopicReader(kafka).all());
    Map<String, Integer> minimums =
        new TopicReader(kafka).minimums(topics.stream().map(TopicDescription::name).toList());
    return RestartRisks.whyNot(broker, topics, minimums);
  }

  /** Reads all partitions. A topic whose minimum is unknown needs all its replicas. */
  List<PartitionSync> partitions(boolean withSizes) {
    TopicReader reader = new TopicReader(kafka);
    Map<TopicPartition, Long> sizes =
        withSizes ? kafka.replicaSizes(TopicReader.ids(kafka.brokers())) : Map.of();
    Set<String> names = reader.names();
    Map<String, Integer> minimums = reader.minimums(names);
    return TopicReader.partitions(reader.existing(names)).entrySet().stream()
        .map(one ->
            new PartitionSync(
                new PartitionReplicas(
                    one.getKey().topic(),
                    one.getKey().partition(),
                    TopicReader.ids(one.getValue().replicas()),
                    sizes.getOrDefault(one.getKey(), 0L)),
                Set.copyOf(TopicReader.ids(one.getValue().isr())),
                minimums.getOrDefault(one.getKey().topic(), Integer.MAX_VALUE)))
        .toList();
  }
}
