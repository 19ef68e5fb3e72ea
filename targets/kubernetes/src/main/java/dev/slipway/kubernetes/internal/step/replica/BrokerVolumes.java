package dev.slipway.kubernetes.internal.step.replica;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.ReplicaSizes;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.replica.ReplicaSpread;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The volumes of the brokers, for which the bytes of reassignments are counted.
 *
 * @param capacities the size of each volume that is known, by the id of its broker
 * @param areAsNow false if volumes grow or are replaced before the reassignments
 */
public record BrokerVolumes(Map<Integer, Long> capacities, boolean areAsNow) {

  /** Returns the bound volumes of a plan's brokers. */
  public static BrokerVolumes of(ClusterPlan plan, List<PersistentVolumeClaim> claims) {
    Map<Integer, String> pods = new HashMap<>();
    plan.brokers().forEach(broker -> pods.put(broker.id(), broker.name()));
    return of(pods, PodNames::isClaimOf, claims);
  }

  /**
   * Returns the bound volumes of some brokers.
   *
   * @param pods the name of each broker's pod, by its id
   * @param isClaimOf checks whether the name of a claim belongs to the name of a pod
   */
  public static BrokerVolumes of(
      Map<Integer, String> pods,
      BiPredicate<String, String> isClaimOf,
      List<PersistentVolumeClaim> claims) {
    Map<Integer, Long> capacities = new HashMap<>();
    pods.forEach((broker, pod) ->
        claims.stream()
            .filter(claim -> isClaimOf.test(claim.getMetadata().getName(), pod))
            .flatMap(claim -> Stream.ofNullable(claim.getStatus()))
            .flatMap(status -> Stream.ofNullable(status.getCapacity().get("storage")))
            .forEach(size ->
                capacities.merge(broker, size.getNumericalAmount().longValue(), Long::sum)));
    return new BrokerVolumes(capacities, true);
  }

  /**
   * Reads the claims of a plan's brokers. No size is known to an account that may not list them.
   */
  public static BrokerVolumes read(KubernetesClient client, ClusterPlan plan) {
    try {
      return of(
          plan,
          client
              .persistentVolumeClaims()
              .inNamespace(PodNames.namespace(plan, NodeRole.BROKER))
              .list()
              .getItems());
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return new BrokerVolumes(Map.of(), true);
    }
  }

  /** Returns the volumes after those of some brokers are created with a size, or grown to it. */
  public BrokerVolumes atLeast(Collection<Integer> brokers, long bytes) {
    Map<Integer, Long> grown = new HashMap<>(capacities);
    brokers.forEach(broker -> grown.merge(broker, bytes, Math::max));
    return new BrokerVolumes(
        grown, areAsNow && grown.entrySet().containsAll(capacities.entrySet()));
  }

  /**
   * Reads what the running reassignments and some further ones copy to these volumes.
   *
   * @param present all partitions with their replicas
   * @param moves the partitions that change, with their new replicas
   * @throws KafkaRequestException if the brokers don't respond
   */
  public Transfer transfer(
      ClusterAdmin admin, List<PartitionReplicas> present, List<PartitionReplicas> moves) {
    if (moves.isEmpty()) {
      return Transfer.NONE;
    }
    return transfer(sizes(admin, present), present, moves);
  }

  private Transfer transfer(
      ReplicaSizes sizes, List<PartitionReplicas> present, List<PartitionReplicas> moves) {
    return new Transfer(sizes, sizes.toReceive(present, moves), capacities);
  }

  /** Reads the sizes. Those of a broker that has replicas and is down are unknown. */
  private ReplicaSizes sizes(ClusterAdmin admin, List<PartitionReplicas> present) {
    ReplicaSizes read = admin.replicaSizes();
    Set<Integer> unread = new HashSet<>(read.unread());
    present.forEach(partition -> unread.addAll(partition.brokers()));
    unread.removeAll(read.byBroker().keySet());
    return new ReplicaSizes(
        read.byBroker(), unread, areAsNow ? read.free() : Map.of(), read.adding());
  }

  /**
   * Reads what is copied when topics get more replicas on the brokers of a plan. Before that, these
   * brokers get the partitions of all others.
   *
   * @param replicas the new number of replicas, by topic
   */
  public Transfer transfer(ClusterAdmin admin, ClusterPlan plan, Map<String, Integer> replicas) {
    Map<Integer, String> running = admin.racks();
    Map<Integer, String> racks = new TreeMap<>();
    plan.brokerIds().forEach(broker -> racks.put(broker, running.getOrDefault(broker, "")));
    List<PartitionReplicas> present = admin.assignments();
    List<PartitionReplicas> drain = ReplicaSpread.drained(present, racks, any -> true);
    Map<String, PartitionReplicas> byName = new LinkedHashMap<>();
    Stream.concat(present.stream(), drain.stream()).forEach(one -> byName.put(one.name(), one));
    List<PartitionReplicas> drained = List.copyOf(byName.values());
    return transfer(
        sizes(admin, present).after(drain),
        drained,
        ReplicaSpread.copied(drained, racks, replicas));
  }
}
