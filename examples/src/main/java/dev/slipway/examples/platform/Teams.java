package dev.slipway.examples.platform;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.UpdatableTarget;
import dev.slipway.kubernetes.change.Risk;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Gives each team its topics and a user in one secured cluster. */
public record Teams(UpdatableTarget target, String cluster, String namespace) {

  /** The settings that a team may choose, with a pattern for their values. */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "cleanup.policy", "delete|compact",
          "compression.type", "producer|gzip|lz4|snappy|zstd",
          "retention.ms", "[0-9]{1,9}"); // Less than 12 days.

  /**
   * Gives a team its topics, and returns the name of its user.
   *
   * @param uid distinguishes teams that have the same name one after the other
   * @throws IllegalArgumentException if the team may not have a topic or a setting
   */
  public String provide(String team, String uid, List<KafkaTeam.Topic> topics) {
    String user = user(team, uid);
    // Teams may add partitions. A change that deletes records is refused.
    target.update(
        cluster,
        namespace,
        uid,
        spec -> withTeam(spec, team, user, topics),
        Risk.Kind.IRREVERSIBLE);
    return user;
  }

  /** Removes the user of a team. Its topics stay in the specification, so nobody else gets them. */
  public void remove(String team, String uid) {
    // With the key, a repeated call continues no unfinished update of another caller.
    target.update(cluster, namespace, uid, spec -> spec.withoutUser(user(team, uid)));
  }

  /** Returns a name that no former team and no other user has. Old certificates stay valid. */
  private static String user(String team, String uid) {
    return team + "-" + uid.substring(0, 8);
  }

  private static ClusterSpec withTeam(
      ClusterSpec spec, String team, String user, List<KafkaTeam.Topic> topics) {
    List<String> owned =
        spec.security().stream()
            .flatMap(security -> security.users().stream())
            .filter(existing -> existing.name().equals(user))
            .flatMap(own -> own.consumes().stream())
            .toList();
    ClusterSpec next = spec.editUser(user, own -> own.group(team + ".*"));
    for (KafkaTeam.Topic topic : topics) {
      String name = team + "." + topic.name();
      if (!owned.contains(name)
          && spec.kafka().topics().stream().anyMatch(other -> other.name().equals(name))) {
        throw new IllegalArgumentException(
            "The topic " + name + " has records of another owner. Choose another name.");
      }
      topic.settings().forEach(Teams::requireAllowed);
      next =
          next.toBuilder()
              .kafka(kafka ->
                  kafka.topic(
                      name, own -> own.partitions(topic.partitions()).settings(topic.settings())))
              .build()
              .editUser(user, own -> own.write(name).consume(name));
    }
    return next;
  }

  private static void requireAllowed(String setting, String value) {
    if (!SETTINGS.containsKey(setting) || !value.matches(SETTINGS.get(setting))) {
      throw new IllegalArgumentException(
          setting + "=" + value + " is not allowed. Choose from " + new TreeMap<>(SETTINGS));
    }
  }
}
