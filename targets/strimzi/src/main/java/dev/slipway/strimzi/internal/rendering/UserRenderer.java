package dev.slipway.strimzi.internal.rendering;

import static dev.slipway.strimzi.internal.resource.Json.object;
import static dev.slipway.strimzi.internal.resource.Json.when;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.AclPlan;
import dev.slipway.core.plan.SecurityPlan;
import dev.slipway.core.plan.UserPlan;
import dev.slipway.strimzi.internal.resource.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the users of a secured cluster. */
public record UserRenderer(SecurityPlan security, Names names) {
  private static final Map<String, String> RESOURCES =
      Map.of(
          "TOPIC",
          "topic",
          "GROUP",
          "group",
          "CLUSTER",
          "cluster",
          "TRANSACTIONAL_ID",
          "transactionalId");

  static boolean canExpress(AclPlan acl) {
    return RESOURCES.containsKey(acl.resource()) && !acl.operation().endsWith("_TOKENS");
  }

  /** Returns Strimzi's name of an authentication. */
  public static String type(Authentication authentication) {
    return authentication == Authentication.MUTUAL_TLS ? "tls" : "scram-sha-512";
  }

  /** Returns the ways in which Slipway authenticates. Each needs a user of its own. */
  private List<Authentication> ofAdmins() {
    return security.accepts(Authentication.SCRAM_SHA_512)
        ? List.of(Authentication.MUTUAL_TLS, Authentication.SCRAM_SHA_512)
        : List.of(Authentication.MUTUAL_TLS);
  }

  /** Renders {@code spec.kafka.authorization}. */
  ObjectNode authorization() {
    List<String> superUsers = new ArrayList<>();
    ofAdmins()
        .forEach(
            way ->
                superUsers.add((way == Authentication.MUTUAL_TLS ? "CN=" : "") + names.admin(way)));
    if (security.anonymousIsAdmin()) {
      superUsers.add(UserPlan.ANONYMOUS);
    }
    return object("type", "simple", "superUsers", superUsers);
  }

  /** Renders the {@code spec} of each {@code KafkaUser}, by its name. */
  Map<String, ObjectNode> users() {
    Map<String, ObjectNode> users = new TreeMap<>();
    ofAdmins()
        .forEach(
            way ->
                users.put(names.admin(way), object("authentication", object("type", type(way)))));
    Map<String, UserSpec> specified = new HashMap<>();
    security.spec().users().forEach(user -> specified.put(user.name(), user));
    for (UserPlan user : security.users()) {
      if (!user.principal().equals(UserPlan.ANONYMOUS)) {
        users.put(user.name(), user(user, Objects.requireNonNull(specified.get(user.name()))));
      }
    }
    return users;
  }

  private static ObjectNode user(UserPlan user, UserSpec spec) {
    return object(
        "authentication",
            object(
                "type",
                type(user.authentications().iterator().next()),
                "password",
                spec.passwordSecret()
                    .map(
                        secret ->
                            object(
                                "valueFrom",
                                object(
                                    "secretKeyRef",
                                    object(
                                        "name",
                                        secret,
                                        "key",
                                        spec.passwordKey().orElse("password")))))),
        "authorization",
            when(!user.acls().isEmpty(), object("type", "simple", "acls", rules(user.acls()))),
        "quotas",
            object(
                "producerByteRate",
                spec.producerByteRate().map(DataSize::bytes),
                "consumerByteRate",
                spec.consumerByteRate().map(DataSize::bytes),
                "requestPercentage",
                spec.requestPercentage().stream().boxed().findAny()));
  }

  /** Renders one rule for all operations on the same resource. */
  private static List<ObjectNode> rules(List<AclPlan> acls) {
    Map<ObjectNode, Set<String>> operations = new LinkedHashMap<>();
    for (AclPlan acl : acls) {
      ObjectNode resource = object("type", Objects.requireNonNull(RESOURCES.get(acl.resource())));
      if (!acl.resource().equals("CLUSTER")) {
        resource.put("name", acl.name()).put("patternType", acl.isPrefix() ? "prefix" : "literal");
      }
      operations
          .computeIfAbsent(
              object(
                  "type",
                  when(acl.isDenied(), "deny"),
                  "resource",
                  resource,
                  "host",
                  when(!acl.host().equals("*"), acl.host())),
              rule -> new TreeSet<>())
          .add(operation(acl.operation()));
    }
    return operations.entrySet().stream()
        .map(
            rule ->
                rule.getKey().deepCopy().<ObjectNode>setAll(object("operations", rule.getValue())))
        .toList();
  }

  /** Returns Strimzi's name of an operation, such as {@code DescribeConfigs}. */
  public static String operation(String inKafka) {
    return Stream.of(inKafka.split("_", -1))
        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }
}
