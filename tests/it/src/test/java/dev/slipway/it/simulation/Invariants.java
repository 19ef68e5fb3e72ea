package dev.slipway.it.simulation;

import dev.slipway.admin.internal.client.KafkaReleases;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The conditions that hold after every event of a change. */
final class Invariants {
  private static final String EXEMPT = "exempt-from-validation";

  private final Simulation simulation;
  private final KafkaModel kafka;
  private final boolean isDeletion;
  private final Set<String> keptListeners;
  private final Set<String> brokers = new TreeSet<>();
  private final Set<String> protectedNodes = new TreeSet<>();
  private final Set<String> claims;
  private final List<ServerProcess> atStart;
  private final Set<TopicModel.Partition> writable = new HashSet<>();
  private final Set<String> usersAtStart;
  private final Set<String> usersAtAnyTime = new TreeSet<>();
  private final Set<String> usersAtAllTimes;

  private final List<ClusterSpec> specs;
  private final Set<String> withoutQuorum = new HashSet<>();
  private final Set<String> crashedByFault = new HashSet<>();

  /**
   * Creates the invariants.
   *
   * @param specs the specifications before and after a change; empty if they aren't known
   */
  Invariants(Simulation simulation, boolean isDeletion, List<ClusterSpec> specs) {
    this.specs = specs;
    this.simulation = simulation;
    this.kafka = simulation.kafka;
    this.isDeletion = isDeletion;
    this.keptListeners = specs.isEmpty() ? Set.of() : listeners(specs.get(0));
    specs.forEach(spec -> keptListeners.retainAll(listeners(spec)));
    kafka.brokers().forEach(broker -> brokers.add(broker.pod));
    kafka
        .processes(node -> node.volumes.get().containsKey(EXEMPT))
        .forEach(node -> protectedNodes.add(node.pod));
    this.claims = new TreeSet<>(specs.isEmpty() ? Set.of() : simulation.kubernetes.claims.keySet());
    if (specs.stream().anyMatch(spec -> spec.quorum() instanceof ZooKeeperSpec)) {
      // A rollback of a migration deletes the controllers.
      protectedNodes.removeIf(node -> node.contains("controller"));
      claims.removeIf(claim -> claim.contains("controller"));
    }
    if (specs.stream()
        .map(spec -> spec.kafka().storage())
        .anyMatch(KubernetesModel.OTHER_STORAGE::equals)) {
      // The other invariants show whether the nodes could spare their volumes.
      claims.clear();
    }
    this.atStart = List.copyOf(kafka.running.values());
    this.usersAtStart = ClusterState.users(kafka);
    this.usersAtAllTimes = new TreeSet<>(usersAtStart);
  }

  private static Set<String> listeners(ClusterSpec spec) {
    return spec.listeners().stream()
        .map(listener -> listener.name().toUpperCase(Locale.ROOT))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Accepts the outages that a fault has just caused, until they end. */
  void acceptOutages() {
    writable.clear();
    kafka.processes(node -> !kafka.hasQuorum(node)).forEach(node -> withoutQuorum.add(node.pod));
    crashedByFault.addAll(simulation.kubernetes.full);
  }

  void check() {
    simulation.require(
        simulation.kubernetes.crashed.stream().filter(pod -> !crashedByFault.contains(pod)).count()
            <= 1,
        "several nodes have crashed");
    simulation.require(
        kafka.partitions().noneMatch(partition -> partition.isTruncated)
            && kafka.harmfulStarts.isEmpty(),
        "replicas have discarded their records");
    if (!specs.isEmpty()) {
      checkSettings();
      checkVersions();
    }
    checkQuorum();
    checkClaims();
    if (!isDeletion) {
      checkPartitions();
      checkAddresses();
    }
    Set<String> users = ClusterState.users(kafka);
    usersAtAnyTime.addAll(users);
    usersAtAllTimes.retainAll(users);
  }

  /** Checks that each broker protects each topic as well as one of the specifications does. */
  private void checkSettings() {
    for (ServerProcess broker : kafka.brokers()) {
      kafka.topics.forEach((name, topic) -> {
        if (!name.equals(ClusterPlan.PROBE_TOPIC)) {
          Protection.of(kafka.settings(broker), topic.settings)
              .weakerThanAll(specs.stream().map(spec -> Protection.of(spec, name)).toList())
              .forEach(aspect ->
                  simulation.require(
                      false,
                      name
                          + " has a weaker "
                          + aspect
                          + " on "
                          + broker.pod
                          + " than in both specifications"));
        }
      });
    }
  }

  /** Checks that the cluster uses the format of no later version than the specifications name. */
  private void checkVersions() {
    String latest =
        specs.stream()
            .map(spec -> spec.kafka().version().substring(0, 3))
            .max(String::compareTo)
            .orElseThrow();
    Stream.concat(
            KafkaReleases.ofLevel(kafka.features.getOrDefault("metadata.version", (short) 0))
                .stream(),
            kafka.brokers().stream()
                .limit(1)
                .filter(controller -> !controller.usesKraft())
                .map(controller ->
                    controller.file.getOrDefault(ServerProcess.PROTOCOL, controller.release())))
        .forEach(used ->
            simulation.require(
                used.compareTo(latest) <= 0, "the upgrade to " + used + " is finalized"));
  }

  private void checkQuorum() {
    kafka.processes(kafka::hasQuorum).forEach(node -> withoutQuorum.remove(node.pod));
    for (ServerProcess node : kafka.running.values()) {
      simulation.require(
          !node.isRegistered
              || kafka.hasQuorum(node)
              || withoutQuorum.contains(node.pod)
              || (isDeletion && node.isController()),
          "the quorum doesn't serve " + node.pod);
    }
    for (ServerProcess node :
        kafka.processes(one -> protectedNodes.contains(one.pod) && !atStart.contains(one))) {
      simulation.require(
          node.mounted.getOrDefault(EXEMPT, node.pod).lines().noneMatch(node.pod::equals),
          node.pod + " would vote without its data");
    }
  }

  private void checkClaims() {
    for (String name : claims) {
      PersistentVolumeClaim claim = simulation.kubernetes.claims.get(name);
      simulation.require(
          claim != null && !claim.isMarkedForDeletion(), "claim " + name + " is deleted");
    }
  }

  /** Checks that a partition that has had its minimum of replicas in sync keeps it. */
  private void checkPartitions() {
    kafka.topics.forEach((name, topic) -> {
      int minimum = Integer.parseInt(kafka.settings(topic).getOrDefault(KafkaModel.MINIMUM, "1"));
      for (TopicModel.Partition partition : topic.partitions) {
        if (partition.leader >= 0 && partition.inSync.size() >= minimum) {
          writable.add(partition);
        } else {
          simulation.require(
              !writable.contains(partition) || name.equals(ClusterPlan.PROBE_TOPIC),
              "a partition of " + name + " has fallen below its minimum");
        }
      }
    });
  }

  /** Checks that the clients of listeners that stay reach each broker that they have reached. */
  private void checkAddresses() {
    for (ServerProcess broker :
        kafka.processes(node -> node.isRegistered && brokers.contains(node.pod))) {
      for (String listener : keptListeners) {
        Optional<Endpoint> address =
            Optional.ofNullable(kafka.listeners(broker, "advertised.listeners").get(listener))
                .map(Endpoint::parse);
        boolean connects =
            address
                .filter(one -> kafka.isTrusted(broker, listener, one.host()))
                .flatMap(simulation.kubernetes::route)
                .filter(end -> end.pod().equals(broker.pod))
                .flatMap(end -> kafka.listenerAt(broker, end.port()))
                .filter(listener::equals)
                .isPresent();
        simulation.require(connects, "clients of " + listener + " can't connect to " + broker.pod);
      }
    }
  }

  /** Checks the permissions of all events, now that those of the end are known. */
  void checkUsers() {
    Set<String> atEnd = ClusterState.users(kafka);
    for (String entry : usersAtAnyTime) {
      boolean before = usersAtStart.contains(entry);
      boolean after = atEnd.contains(entry);
      simulation.require(before || after, "neither specification has " + entry);
      simulation.require(
          !before || !after || usersAtAllTimes.contains(entry),
          "for a time, there was no " + entry);
    }
  }
}
