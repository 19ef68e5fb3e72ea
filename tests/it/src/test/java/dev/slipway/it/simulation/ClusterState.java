package dev.slipway.it.simulation;

import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.ClusterPlan;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AclBinding;

/**
 * The state of a simulated cluster, without what depends on its namespace or on chance.
 *
 * @param topics the numbers of partitions and replicas and the topic's own settings, by topic
 * @param settings the effective settings of brokers that the cases change
 * @param users a text for each ACL, password and quota
 * @param quorum the features and the members of the quorum
 * @param objects the names of StatefulSets, pods, Services and claims
 */
record ClusterState(
    Map<String, Map<String, String>> topics,
    Map<String, String> settings,
    Set<String> users,
    Map<String, String> quorum,
    List<String> objects) {

  static ClusterState of(Simulation simulation) {
    return simulation.read(() -> {
      KafkaModel kafka = simulation.kafka;
      Map<String, Map<String, String>> topics = new TreeMap<>();
      kafka.topics.forEach((name, topic) -> topics.put(name, describe(topic)));
      topics.remove(ClusterPlan.PROBE_TOPIC);
      Map<String, String> settings = new TreeMap<>();
      for (ServerProcess broker : kafka.brokers()) {
        kafka
            .settings(broker)
            .forEach((name, value) -> {
              if (name.matches(
                  "log\\.(retention|clean).*|num\\..*|queued.*|reporter.*|.*throttled.*|min.insync.replicas")) {
                settings.merge(
                    name, value, (one, other) -> one.equals(other) ? one : one + " or " + other);
              }
            });
      }
      Map<String, String> quorum = new TreeMap<>(Map.of("voters", kafka.voters.toString()));
      kafka.features.forEach((name, level) -> quorum.put(name, level.toString()));
      return new ClusterState(
          topics, settings, users(kafka), quorum, simulation.kubernetes.names());
    });
  }

  /** Returns the state without the new topics and claims, which a former specification leaves. */
  ClusterState withoutAdditionsTo(ClusterState former) {
    Map<String, Map<String, String>> kept = new TreeMap<>(topics);
    kept.keySet().retainAll(former.topics.keySet());
    // Kafka keeps the users of a cluster that is no longer secured, and ignores them.
    return new ClusterState(
        kept,
        settings,
        former.users.isEmpty() ? Set.of() : users,
        quorum,
        objects.stream()
            .filter(
                name -> !name.startsWith("PersistentVolumeClaim") || former.objects.contains(name))
            .toList());
  }

  /** Returns the state in which some topics have the partitions of their specifications. */
  ClusterState withPartitionsOf(List<TopicSpec> specs) {
    Map<String, Map<String, String>> changed = new TreeMap<>(topics);
    for (TopicSpec topic : specs) {
      Map<String, String> fields = new TreeMap<>(topics.get(topic.name()));
      fields.put("partitions", Integer.toString(topic.partitions()));
      changed.put(topic.name(), fields);
    }
    return new ClusterState(changed, settings, users, quorum, objects);
  }

  private static Map<String, String> describe(TopicModel topic) {
    Map<String, String> fields = new TreeMap<>(topic.settings);
    fields.put("partitions", Integer.toString(topic.partitions.size()));
    fields.put(
        "replicas",
        topic.partitions.stream()
            .map(one -> (one.target.isEmpty() ? one.replicas : one.target).size())
            .distinct()
            .sorted()
            .toList()
            .toString());
    return fields;
  }

  /** Returns texts that begin with the user's name and a space. */
  static Set<String> users(KafkaModel kafka) {
    Set<String> users = new TreeSet<>();
    for (AclBinding acl : kafka.acls) {
      users.add(
          "%s %s %s %s"
              .formatted(
                  acl.entry().principal().replace("User:", ""),
                  acl.entry().permissionType(),
                  acl.entry().operation(),
                  acl.pattern().name()));
    }
    kafka.passwords.keySet().forEach(user -> users.add(user + " password"));
    kafka.quotas.forEach(
        (entity, limits) -> users.add(entity.entries().get("user") + " " + limits));
    return users;
  }
}
