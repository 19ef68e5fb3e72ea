package dev.slipway.admin.internal.client;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.RequestRefusedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.apache.kafka.clients.admin.TopicDescription;

/**
 * Finds topics that become unavailable if a single broker fails. That is only a note and no
 * failure, since their replicas are in sync and the configuration can be intended.
 */
public final class FaultTolerance {
  private static final int NAMED = 5;

  private final KafkaRequests kafka;

  public FaultTolerance(KafkaRequests kafka) {
    this.kafka = kafka;
  }

  /**
   * Returns a note with the topics that refuse records with {@code acks=all} while one broker is
   * down. The result is empty if there are none or the brokers do not respond.
   */
  public Optional<String> note() {
    try {
      return note(interrupted(broker -> true));
    } catch (RequestRefusedException | BrokersUnavailableException reportedByTheProbes) {
      return Optional.empty();
    }
  }

  /** Returns the topics that need one of these brokers, each with the reason. */
  Map<String, String> interrupted(IntPredicate brokers) {
    TopicReader reader = new TopicReader(kafka);
    Set<String> names = reader.names();
    names.remove(ClusterPlan.PROBE_TOPIC);
    return interrupted(reader.existing(names), reader.minimums(names), brokers);
  }

  static Map<String, String> interrupted(
      Collection<TopicDescription> topics, Map<String, Integer> minimums, IntPredicate brokers) {
    Map<String, String> refusing = new TreeMap<>();
    for (TopicDescription topic : topics) {
      int minimum = minimums.getOrDefault(topic.name(), 1);
      topic.partitions().stream()
          .filter(
              partition -> partition.replicas().stream().anyMatch(node -> brokers.test(node.id())))
          .mapToInt(partition -> partition.replicas().size())
          // With a single replica, that replica is required whatever the minimum is
          // (Partition.effectiveMinIsr).
          .filter(replicas -> replicas <= Math.max(1, minimum))
          .min()
          .ifPresent(replicas -> refusing.put(topic.name(), described(replicas, minimum)));
    }
    return refusing;
  }

  static Optional<String> note(Map<String, String> refusing) {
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
