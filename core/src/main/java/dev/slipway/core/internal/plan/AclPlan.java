package dev.slipway.core.internal.plan;

import dev.slipway.core.internal.text.NamePattern;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An access control list entry (ACL) that allows or denies one operation to a user.
 *
 * @param user the name of the user
 * @param resource the type of the resource, as in Kafka's {@code ResourceType}
 * @param name the name of the resource, or its beginning
 * @param isPrefix whether the name is the beginning of names
 * @param operation the operation, as in Kafka's {@code AclOperation}
 * @param isDenied whether the operation is denied
 * @param host the address of the client as Kafka compares it, or {@code *}
 * @see <a href="https://kafka.apache.org/39/documentation.html#security_authz">Kafka: authorization
 *     and ACLs</a>
 */
public record AclPlan(
    String user,
    String resource,
    String name,
    boolean isPrefix,
    String operation,
    boolean isDenied,
    String host) {
  private static final String ANY = "*";
  private static final String TOPIC = "TOPIC";
  private static final String GROUP = "GROUP";
  private static final String TRANSACTIONAL_ID = "TRANSACTIONAL_ID";
  private static final int IPV6_GROUPS = 8;

  /** Creates an entry that allows an operation from every host. */
  public AclPlan(String user, String resource, String name, boolean isPrefix, String operation) {
    this(user, resource, name, isPrefix, operation, false, ANY);
  }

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

    for (String application : user.streamsApplications()) {
      entries.add(of(user, TOPIC, application + "-*", "ALL"));
      entries.add(of(user, GROUP, application, "ALL"));
      entries.add(of(user, TRANSACTIONAL_ID, application + "-*", "ALL"));
    }
    for (AclSpec acl : user.acls()) {
      acl.allows().forEach(operation -> entries.add(of(user, acl, operation, false)));
      acl.denies().forEach(operation -> entries.add(of(user, acl, operation, true)));
    }
    return entries.stream().distinct().toList();
  }

  private static AclPlan of(UserSpec user, String resource, String pattern, String operation) {
    NamePattern names = NamePattern.parse(pattern);
    return new AclPlan(user.name(), resource, names.name(), names.isPrefix(), operation);
  }

  private static AclPlan of(
      UserSpec user, AclSpec acl, AclSpec.Operation operation, boolean isDenied) {
    return new AclPlan(
        user.name(),
        acl.resource().name(),
        acl.name(),
        acl.prefixed(),
        operation.name(),
        isDenied,
        acl.host().map(AclPlan::address).orElse(ANY));
  }

  /** Returns an address as Java prints it, since Kafka compares the texts: IPv6 has all groups. */
  private static String address(String text) {
    if (!text.contains(":") || text.contains(".")) {
      return text.replaceFirst("(?i)^::ffff:", "");
    }
    long groups = Stream.of(text.split(":", -1)).filter(group -> !group.isEmpty()).count();
    String zeros = ":" + "0:".repeat((int) Math.max(0, IPV6_GROUPS - groups));
    return Stream.of(text.replace("::", zeros).split(":", -1))
        .filter(group -> !group.isEmpty())
        .map(group -> group.toLowerCase(Locale.ROOT).replaceFirst("^0+(?=.)", ""))
        .collect(Collectors.joining(":"));
  }
}
