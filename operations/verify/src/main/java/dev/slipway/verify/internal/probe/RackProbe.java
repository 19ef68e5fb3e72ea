package dev.slipway.verify.internal.probe;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.probe.ProbeResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Checks that every broker has a rack, and that the replicas of each partition are in as many racks
 * as possible.
 */
record RackProbe(KafkaRequests kafka) {
  static final String NAME = "racks";
  private static final int MAX_NAMES = 5;

  List<ProbeResult> run() {
    Stopwatch begin = Stopwatch.start();
    Collection<Node> brokers = kafka.brokers();
    List<Integer> without =
        brokers.stream().filter(broker -> !broker.hasRack()).map(Node::id).sorted().toList();
    if (!without.isEmpty()) {
      return List.of(
          ProbeResult.failed(
              NAME,
              "kafka",
              begin.elapsed(),
              "brokers without a rack: " + ShortList.of(without, MAX_NAMES),
              "a rack for each broker",
              "these brokers have not restarted since racks were configured: deploy again"));
    }
    Map<Integer, String> racks = brokers.stream().collect(Collectors.toMap(Node::id, Node::rack));
    List<String> crowded = crowded(new TopicReader(kafka).all(), racks);
    return List.of(
        crowded.isEmpty()
            ? ProbeResult.passed(
                NAME,
                "kafka",
                begin.elapsed(),
                "replicas are spread over " + new TreeSet<>(racks.values()))
            : ProbeResult.failed(
                NAME,
                "kafka",
                begin.elapsed(),
                ShortList.of(crowded, MAX_NAMES),
                "the replicas of a partition in different racks",
                "the replicas were assigned before the brokers had these racks: run "
                    + Operation.REBALANCE));
  }

  /**
   * Describes the partitions that could be in more racks. Those with a replica on a broker that is
   * down are left out.
   */
  static List<String> crowded(List<TopicDescription> topics, Map<Integer, String> racks) {
    int all = Set.copyOf(racks.values()).size();
    List<String> crowded = new ArrayList<>();
    for (TopicDescription topic : topics) {
      for (TopicPartitionInfo partition : topic.partitions()) {
        List<Integer> brokers = partition.replicas().stream().map(Node::id).toList();
        if (!topic.name().equals(ClusterPlan.PROBE_TOPIC) && racks.keySet().containsAll(brokers)) {
          Set<String> used =
              brokers.stream().map(racks::get).collect(Collectors.toCollection(TreeSet::new));
          if (used.size() < Math.min(all, brokers.size())) {
            crowded.add(topic.name() + "-" + partition.partition() + " is only in " + used);
          }
        }
      }
    }
    return crowded;
  }
}
