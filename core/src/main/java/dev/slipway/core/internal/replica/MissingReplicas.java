package dev.slipway.core.internal.replica;

import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeConfig;
import dev.slipway.core.plan.TopicPlan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The replicas that topics lack compared with the settings of their brokers. This happens after
 * brokers were added, since Kafka applies these settings to new topics only.
 *
 * <ul>
 *   <li>A topic whose partitions have as many replicas as {@code min.insync.replicas}, or fewer,
 *       refuses records with {@code acks=all} while one broker is down. It gets one replica more
 *       than the minimum. Topics with one replica, and those with a minimum of their own, stay
 *       unchanged, since the setting of the brokers doesn't affect them.
 *   <li>Kafka's internal topics get the number in the settings {@code *.replication.factor}.
 *   <li>Topics of the plan get the number of replicas in the plan.
 *   <li>Topics that were created while there was only one broker could not have more than one
 *       replica. They get as many as new topics, {@code default.replication.factor}.
 * </ul>
 *
 * <p>No topic loses a replica.
 */
public final class MissingReplicas {
  private static final String DEFAULT = "default.replication.factor";
  private static final String MINIMUM = "min.insync.replicas";
  private static final Map<String, String> MINIMUMS_OF_KAFKA =
      Map.of(
          "__share_group_state",
          "share.coordinator.state.topic.min.isr",
          "__transaction_state",
          "transaction.state.log.min.isr");

  private final NodeConfig settings;
  private final Map<String, Integer> planned = new HashMap<>();
  private final boolean fromOneBroker;

  private MissingReplicas(ClusterPlan plan, boolean fromOneBroker) {
    // Only addresses differ between brokers.
    this.settings = plan.brokers().get(0).config();
    this.fromOneBroker = fromOneBroker;
    for (TopicPlan topic : plan.topics()) {
      planned.put(topic.name(), topic.replicas());
    }
  }

  /**
   * Creates an object that finds the replicas that topics lack for the settings of the brokers in a
   * plan.
   *
   * @param fromOneBroker true if the topics were created while the cluster had one broker
   */
  public static MissingReplicas of(ClusterPlan plan, boolean fromOneBroker) {
    return new MissingReplicas(plan, fromOneBroker);
  }

  /**
   * Returns the partitions that lack replicas, with brokers for the additional ones. The leaders
   * stay.
   *
   * @param partitions all partitions with their current replicas
   * @param racks the racks of the running brokers, by broker id; an empty text if a broker has none
   * @param withOwnMinimum the topics that have a {@code min.insync.replicas} of their own
   */
  public List<PartitionReplicas> among(
      List<PartitionReplicas> partitions, Map<Integer, String> racks, Set<String> withOwnMinimum) {
    Map<String, Integer> fewest = new TreeMap<>();
    Map<String, Integer> most = new TreeMap<>();
    for (PartitionReplicas partition : partitions) {
      if (!partition.isOfProbes()) {
        fewest.merge(partition.topic(), partition.brokers().size(), Math::min);
        most.merge(partition.topic(), partition.brokers().size(), Math::max);
      }
    }
    Map<String, Integer> wanted = new TreeMap<>();
    fewest.forEach((topic, replicas) -> {
      boolean ownMinimum = withOwnMinimum.contains(topic);
      int needed =
          Math.min(
              racks.size(),
              Math.max(
                  configured(topic, replicas),
                  ownMinimum || replicas == 1 ? replicas : number(MINIMUM) + 1));
      if (needed > replicas) {
        wanted.put(topic, Math.max(needed, most.getOrDefault(topic, needed)));
      }
    });
    return ReplicaSpread.copied(partitions, racks, wanted);
  }

  /**
   * Returns the internal topics whose own {@code min.insync.replicas} is outdated. Kafka sets it
   * when it creates them, from settings that have the value of the brokers' {@code
   * min.insync.replicas}. Without a minimum of their own, they have that value, too.
   *
   * @param withOwnMinimum the topics that have a {@code min.insync.replicas} of their own
   */
  public Set<String> withOutdatedMinimum(Set<String> withOwnMinimum) {
    Set<String> outdated = new TreeSet<>();
    MINIMUMS_OF_KAFKA.forEach((topic, setting) -> {
      if (withOwnMinimum.contains(topic)
          && number(MINIMUM) > 0
          && number(setting) == number(MINIMUM)) {
        outdated.add(topic);
      }
    });
    return outdated;
  }

  private int configured(String topic, int replicas) {
    String ofKafka = PartitionReplicas.OF_KAFKA.get(topic);
    if (ofKafka != null) {
      return number(ofKafka);
    }
    Integer ofPlan = planned.get(topic);
    if (ofPlan != null) {
      return ofPlan;
    }
    return fromOneBroker && replicas == 1 ? number(DEFAULT) : replicas;
  }

  /**
   * Returns the value of a broker setting; 0 if it is missing, or if only brokers can resolve it.
   */
  private int number(String setting) {
    return settings.value(setting).flatMap(SettingValues::count).orElse(0);
  }
}
