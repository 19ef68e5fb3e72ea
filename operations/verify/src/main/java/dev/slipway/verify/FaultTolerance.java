package dev.slipway.verify;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.probe.BrokersUnavailableException;
import dev.slipway.core.problem.RequestRefusedException;
import dev.slipway.verify.internal.request.KafkaRequests;
import dev.slipway.verify.internal.request.TopicReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.TopicDescription;

/**
 * Finds topics that become unavailable if a single broker fails. That is only a note and no
 * failure, since their replicas are in sync and the configuration can be intended.
 */
final class FaultTolerance {
  private static final int NAMED = 5;

  private final KafkaRequests kafka;

  FaultTolerance(KafkaRequests kafka) {
    this.kafka = kafka;
  }

  /**
   * Returns a note with the topics that refuse records with {@code acks=all} while one broker is
   * down. The result is empty if there are none or the brokers do not respond.
   */
  Optional<String> note() {
    try {
      TopicReader reader = new TopicReader(kafka);
      Set<String> names = reader.names();
      names.remove(ClusterPlan.PROBE_TOPIC);
      return note(reader.existing(names), reader.minimums(names));
    } catch (RequestRefusedException | BrokersUnavailableException reportedByTheProbes) {
      return Optional.empty();
    }
  }

  static Optional<String> note(Collection<TopicDescription> topics, Map<String, Integer> minimums) {
    Map<String, String> refusing = new TreeMap<>();
    for (TopicDescription topic : topics) {
      int minimum = minimums.getOrDefault(topic.name(), 1);
      topic.partitions().stream()
          .mapToInt(partition -> partition.replicas().size())
          // With a single replica, that replica is required whatever the minimum is
          // (Partition.effectiveMinIsr).
          .filter(replicas -> replicas <= Math.max(1, minimum))
          .min()
          .ifPresent(replicas -> refusing.put(topic.name(), described(replicas, minimum)));
    }
    List<String> named = new ArrayList<>();
    refusing.forEach((topic, why) -> named.add(topic + " (" + why + ")"));
    return named.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "while one broker is down, "
                + named.size()
                + (named.size() == 1 ? " topic refuses" : " topics refuse")
                + " records with acks=all: "
                + String.join(", ", named.subList(0, Math.min(NAMED, named.size())))
                + (named.size() > NAMED ? ", ..." : "")
                + "; one more replica keeps a topic available");
  }

  private static String described(int replicas, int minimum) {
    return replicas == 1 ? "1 replica" : replicas + " replicas, min.insync.replicas " + minimum;
  }
}
