package dev.slipway.it.simulation;

import dev.slipway.core.model.ClusterSpec;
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

  Invariants(Simulation simulation, Pair pair, ClusterSpec before, ClusterSpec after) {
    this.simulation = simulation;
    this.kafka = simulation.kafka;
    this.isDeletion = pair == Pair.DELETION;
    this.keptListeners = listeners(before);
    keptListeners.retainAll(listeners(after));
    kafka.brokers().forEach(broker -> brokers.add(broker.pod));
    kafka
        .processes(node -> node.volumes.get().containsKey(EXEMPT))
        .forEach(node -> protectedNodes.add(node.pod));
    this.claims = new TreeSet<>(simulation.kubernetes.claims.keySet());
    if (pair == Pair.ROLLBACK) {
      claims.removeIf(claim -> claim.contains("controller"));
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

  void check() {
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

  private void checkQuorum() {
    for (ServerProcess node : kafka.running.values()) {
      simulation.require(
          !node.isRegistered || kafka.hasQuorum(node), "the quorum doesn't serve " + node.pod);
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
    kafka.topics.forEach(
        (name, topic) -> {
          int minimum =
              Integer.parseInt(kafka.settings(topic).getOrDefault(KafkaModel.MINIMUM, "1"));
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
