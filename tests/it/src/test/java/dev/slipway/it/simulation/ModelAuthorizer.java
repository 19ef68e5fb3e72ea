package dev.slipway.it.simulation;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Evaluates ACLs as Kafka's authorizer does.
 *
 * @param settings the effective settings of the broker
 */
record ModelAuthorizer(Collection<AclBinding> acls, Map<String, String> settings) {

  /** The address of every client. */
  static final String HOST = "127.0.0.1";

  /** The operations that allow another one too. A denial implies nothing. */
  private static final Map<AclOperation, Set<AclOperation>> IMPLIED_BY =
      Map.of(
          AclOperation.DESCRIBE,
          Set.of(AclOperation.READ, AclOperation.WRITE, AclOperation.DELETE, AclOperation.ALTER),
          AclOperation.DESCRIBE_CONFIGS,
          Set.of(AclOperation.ALTER_CONFIGS));

  /** Checks whether a principal, such as {@code User:billing}, may do something with a topic. */
  boolean allows(String principal, AclOperation operation, String topic) {
    if (settings.getOrDefault("authorizer.class.name", "").isEmpty()
        || List.of(settings.getOrDefault("super.users", "").split(";", -1)).contains(principal)) {
      return true;
    }
    if (acls.stream().noneMatch(acl -> covers(acl.pattern(), topic))) {
      return Boolean.parseBoolean(settings.get("allow.everyone.if.no.acl.found"));
    }
    return acls.stream().noneMatch(acl -> denies(acl, principal, operation, topic))
        && acls.stream()
            .anyMatch(acl ->
                acl.entry().permissionType() == AclPermissionType.ALLOW
                    && appliesTo(acl, principal, topic)
                    && (has(acl, operation)
                        || IMPLIED_BY
                            .getOrDefault(operation, Set.of())
                            .contains(acl.entry().operation())));
  }

  static boolean denies(AclBinding acl, String principal, AclOperation operation, String topic) {
    return acl.entry().permissionType() == AclPermissionType.DENY
        && appliesTo(acl, principal, topic)
        && has(acl, operation);
  }

  private static boolean has(AclBinding acl, AclOperation operation) {
    return acl.entry().operation() == operation || acl.entry().operation() == AclOperation.ALL;
  }

  private static boolean appliesTo(AclBinding acl, String principal, String topic) {
    return covers(acl.pattern(), topic)
        && List.of(principal, "User:*").contains(acl.entry().principal())
        && List.of(HOST, "*").contains(acl.entry().host());
  }

  private static boolean covers(ResourcePattern pattern, String topic) {
    return pattern.resourceType() == ResourceType.TOPIC
        && (pattern.patternType() == PatternType.PREFIXED
            ? topic.startsWith(pattern.name())
            : List.of(topic, "*").contains(pattern.name()));
  }
}
