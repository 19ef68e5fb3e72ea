package dev.slipway.core.plan;

import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;

/**
 * An access control list entry (ACL) that allows one operation to a user.
 *
 * @param user the name of the user
 * @param resource the type of the resource, as in Kafka's {@code ResourceType}
 * @param name the name of the resource, or its beginning
 * @param isPrefix whether the name is the beginning of names
 * @param operation the operation, as in Kafka's {@code AclOperation}
 * @see <a href="https://kafka.apache.org/39/documentation.html#security_authz">Kafka: authorization
 *     and ACLs</a>
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public record AclPlan(
    String user, String resource, String name, boolean isPrefix, String operation) {
  private static final String ANY = "*";
  private static final String TOPIC = "TOPIC";
  private static final String GROUP = "GROUP";
  private static final String TRANSACTIONAL_ID = "TRANSACTIONAL_ID";

  /** Returns the entries for all permissions of a specification. */
  public static List<AclPlan> of(SecuritySpec security) {
    return security.users().stream().flatMap(user -> of(user).stream()).distinct().toList();
  }

  static List<AclPlan> of(UserSpec user) {
    List<AclPlan> entries = new ArrayList<>();
    if (user.admin()) {
      for (String resource : List.of(TOPIC, GROUP, TRANSACTIONAL_ID)) {
        entries.add(of(user, resource, ANY, "ALL"));
      }
      entries.add(of(user, "CLUSTER", "kafka-cluster", "ALL"));
    }
    for (String topic : user.produces()) {
      entries.add(of(user, TOPIC, topic, "WRITE"));
      entries.add(of(user, TOPIC, topic, "CREATE"));
    }
    user.consumes().forEach(topic -> entries.add(of(user, TOPIC, topic, "READ")));
    user.groups().forEach(group -> entries.add(of(user, GROUP, group, "READ")));
    user.transactionalIds().forEach(id -> entries.add(of(user, TRANSACTIONAL_ID, id, "WRITE")));
    return entries.stream().distinct().toList();
  }

  private static AclPlan of(UserSpec user, String resource, String pattern, String operation) {
    boolean isPrefix = pattern.length() > 1 && pattern.endsWith(ANY);
    return new AclPlan(
        user.name(),
        resource,
        isPrefix ? pattern.substring(0, pattern.length() - 1) : pattern,
        isPrefix,
        operation);
  }
}
