package dev.slipway.it.simulation;

import dev.slipway.admin.internal.client.KafkaReleases;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The invariant that nothing irreversible happens that no caller has asked for. It knows the model
 * and the specifications, and no diff.
 */
final class IrreversibleJudge {

  private final Simulation simulation;
  private final KafkaModel kafka;

  /** The highest amount of each kind that somebody has asked for, or that the cluster has had. */
  private final Map<String, Long> limits = new HashMap<>();

  /** The topics and volumes that existed at the last event, by their identities. */
  private Map<Object, String> existing = Map.of();

  private Predicate<String> mayDelete = name -> false;

  IrreversibleJudge(Simulation simulation) {
    this.simulation = simulation;
    this.kafka = simulation.kafka;
  }

  /** Notes that a caller asks for the partitions and volumes of a specification. */
  void request(ClusterSpec spec) {
    spec.kafka()
        .topics()
        .forEach(topic -> raise("the partitions of " + topic.name(), topic.partitions()));
    if (spec.kafka().storage() instanceof StorageSpec.Persistent volume) {
      raise("the size of a volume", volume.size().bytes());
    }
  }

  /** Notes that a caller asks to finalize the version and the quorum of a specification. */
  void requestFinalization(ClusterSpec spec) {
    finalized(spec).forEach(this::raise);
  }

  /** Checks whether a specification has a version or a quorum that nobody has asked to finalize. */
  boolean isHeld(ClusterSpec stored) {
    return finalized(stored).entrySet().stream()
        .anyMatch(one -> one.getValue() > limits.getOrDefault(one.getKey(), one.getValue()));
  }

  private static Map<String, Long> finalized(ClusterSpec spec) {
    return Map.of(
        "the finalized version",
        release(
            spec.kafka().settings().getOrDefault(ServerProcess.PROTOCOL, spec.kafka().version())),
        "the controllers that can't return to ZooKeeper",
        spec.quorum() instanceof ZooKeeperSpec ? 0L : 1L);
  }

  /** Sets what the running call may delete, such as {@code topic orders}. */
  void requestDeletion(Predicate<String> names) {
    mayDelete = names;
  }

  static long release(String version) {
    return Long.parseLong(version.substring(0, 3).replace(".", ""));
  }

  private void raise(String amount, long value) {
    limits.merge(amount, value, Math::max);
  }

  /** Judges what has happened since the last event. */
  void check(boolean isByHand) {
    amounts()
        .forEach((amount, value) -> {
          simulation.require(
              isByHand || value <= limits.getOrDefault(amount, value),
              "nobody has asked to raise " + amount + " to " + value);
          raise(amount, value);
        });
    Map<Object, String> now = new HashMap<>();
    kafka.topics.forEach((name, topic) -> now.put(topic, "topic " + name));
    simulation.kubernetes.claims.forEach(
        (name, claim) -> now.put(claim.getMetadata().getUid(), "volume " + name));
    existing.forEach((identity, name) ->
        simulation.require(
            now.containsKey(identity)
                || isByHand
                || mayDelete.test(name)
                || name.startsWith("topic __"),
            "nobody has asked to delete " + name));
    existing = now;
  }

  private Map<String, Long> amounts() {
    Map<String, Long> amounts = new HashMap<>();
    kafka.topics.forEach((name, topic) -> {
      if (!name.startsWith("__")) {
        amounts.put("the partitions of " + name, (long) topic.partitions.size());
      }
    });
    simulation.kubernetes.claims.values().stream()
        .map(claim -> claim.getSpec().getResources().getRequests().get("storage"))
        .forEach(size ->
            amounts.merge(
                "the size of a volume", size.getNumericalAmount().longValue(), Math::max));
    Stream.concat(
            kafka.isLedByKraft
                ? KafkaReleases.ofLevel(kafka.features.getOrDefault("metadata.version", (short) 0))
                    .stream()
                : Stream.empty(),
            kafka.brokers().stream()
                .filter(broker -> !broker.usesKraft())
                .map(broker -> broker.file.getOrDefault(ServerProcess.PROTOCOL, broker.version)))
        .forEach(version -> amounts.merge("the finalized version", release(version), Math::max));
    amounts.put(
        "the controllers that can't return to ZooKeeper",
        kafka.processes(node -> node.isController() && !node.migrates()).isEmpty() ? 0L : 1L);
    return amounts;
  }
}
