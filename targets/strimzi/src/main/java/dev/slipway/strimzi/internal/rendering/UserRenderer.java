package dev.slipway.strimzi.internal.rendering;

import static dev.slipway.strimzi.internal.resource.Json.object;

import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.UserSpec;
import dev.slipway.strimzi.internal.resource.Json;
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
          "TOPIC", "topic",
          "GROUP", "group",
          "CLUSTER", "cluster",
          "TRANSACTIONAL_ID", "transactionalId");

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
  Json authorization() {
    List<String> superUsers = new ArrayList<>();
    for (Authentication way : ofAdmins()) {
      superUsers.add((way == Authentication.MUTUAL_TLS ? "CN=" : "") + names.admin(way));
    }
    if (security.anonymousIsAdmin()) {
      superUsers.add(UserPlan.ANONYMOUS);
    }
    return object("type", "simple").put("superUsers", superUsers);
  }

  /** Renders the {@code spec} of each {@code KafkaUser}, by its name. */
  Map<String, Json> users() {
    Map<String, Json> users = new TreeMap<>();
    for (Authentication way : ofAdmins()) {
      users.put(names.admin(way), object("authentication", object("type", type(way))));
    }
    Map<String, UserSpec> specified = new HashMap<>();
    security.spec().users().forEach(user -> specified.put(user.name(), user));
    for (UserPlan user : security.users()) {
      if (!user.principal().equals(UserPlan.ANONYMOUS)) {
        users.put(user.name(), user(user, Objects.requireNonNull(specified.get(user.name()))));
      }
    }
    return users;
  }

  private static Json user(UserPlan user, UserSpec spec) {
    Json authentication = object("type", type(user.authentications().iterator().next()));
    if (spec.passwordSecret().isPresent()) {
      Json secret =
          object("name", spec.passwordSecret()).put("key", spec.passwordKey().orElse("password"));
      authentication.put("password", object("valueFrom", object("secretKeyRef", secret)));
    }
    Json authorization = object("type", "simple").put("acls", rules(user.acls()));
    Json quotas =
        object("producerByteRate", spec.producerByteRate().map(DataSize::bytes))
            .put("consumerByteRate", spec.consumerByteRate().map(DataSize::bytes))
            .put("requestPercentage", spec.requestPercentage());
    return object("authentication", authentication)
        .putIf(!user.acls().isEmpty(), "authorization", authorization)
        .put("quotas", quotas);
  }

  /** Renders one rule for all operations on the same resource. */
  private static List<Json> rules(List<AclPlan> acls) {
    Map<String, Json> rules = new LinkedHashMap<>();
    Map<String, Set<String>> operations = new HashMap<>();
    for (AclPlan acl : acls) {
      Json resource = object("type", Objects.requireNonNull(RESOURCES.get(acl.resource())));
      if (!acl.resource().equals("CLUSTER")) {
        resource.put("name", acl.name()).put("patternType", acl.isPrefix() ? "prefix" : "literal");
      }
      Json rule =
          object()
              .putIf(acl.isDenied(), "type", "deny")
              .put("resource", resource)
              .putIf(!acl.host().equals("*"), "host", acl.host());
      String key = rule.toString();
      Set<String> ofRule = operations.computeIfAbsent(key, any -> new TreeSet<>());
      ofRule.add(operation(acl.operation()));
      rules.put(key, rule.put("operations", ofRule));
    }
    return List.copyOf(rules.values());
  }

  /** Returns Strimzi's name of an operation, such as {@code DescribeConfigs}. */
  public static String operation(String inKafka) {
    return Stream.of(inKafka.split("_", -1))
        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }
}
