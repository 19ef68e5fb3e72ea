package dev.slipway.strimzi.internal.deploying;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.strimzi.internal.resource.Json;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The change of the ACLs of a {@code KafkaUser}. They are one list with one set of field managers.
 *
 * @param present the resource before the deployment
 * @param desired the rendered resource, with the deny rules that stay
 */
record AclChange(Resource present, Resource desired) {
  private static final String AUTHORIZATION = "/spec/authorization";

  static AclChange of(Resource present, Resource wanted, DeploymentRequest request) {
    if (!hasDenials(present)) {
      return new AclChange(present, wanted);
    }
    // An apply without the list would leave that of another field manager.
    Resource desired =
        withRules(
            wanted,
            keptRules(present, acls(wanted), request),
            present.foreignFields().contains(Resource.ACLS));
    return new AclChange(
        present, acls(desired).equals(acls(present)) ? withAclsOf(present, desired) : desired);
  }

  /**
   * Returns what remains of a user that the specification lacks: its deny rules that stay, and no
   * credentials. It is empty without such rules.
   */
  static Optional<AclChange> ofRemoved(Resource present, DeploymentRequest request) {
    List<JsonNode> kept = keptRules(present, Set.of(), request);
    if (kept.isEmpty()) {
      return Optional.empty();
    }
    ObjectNode json = present.withoutState().json();
    json.remove("spec");
    if (present.text("/spec/authentication/type").orElse("").startsWith("tls")) {
      // The principal stays CN=<name>, but the operator issues no certificate.
      json.withObject("/spec/authentication").put("type", "tls-external");
    }
    Resource remains = withRules(new Resource(Kind.USER, json), kept, true);
    return Optional.of(new AclChange(present, ResourceDifference.withDigest(remains)));
  }

  /** Returns the ACLs of a resource, with its name as their user. */
  static Set<AclPlan> acls(Resource user) {
    return rules(user)
        .flatMap(rule -> operations(rule).map(operation -> acl(user.name(), rule, operation)))
        .collect(Collectors.toSet());
  }

  /** Checks whether the list is replaced although others have changed it. */
  boolean takesOver() {
    return present.foreignFields().contains(Resource.ACLS) && hasDenials(present);
  }

  /** Checks whether a deny rule is removed, which may be the only change of the resource. */
  boolean removesDenials() {
    Set<AclPlan> remaining = acls(desired);
    return acls(present).stream().anyMatch(acl -> acl.isDenied() && !remaining.contains(acl));
  }

  /** Returns a copy of the resource that leaves the ACLs as they are. */
  Resource withoutTaken(Resource resource) {
    return withAclsOf(present, resource);
  }

  private static boolean hasDenials(Resource user) {
    return acls(user).stream().anyMatch(AclPlan::isDenied);
  }

  private static List<JsonNode> keptRules(
      Resource present, Set<AclPlan> specified, DeploymentRequest request) {
    List<JsonNode> kept = new ArrayList<>();
    for (JsonNode rule : rules(present).filter(AclChange::isDenial).toList()) {
      List<String> operations =
          operations(rule)
              .filter(operation -> !specified.contains(acl(present.name(), rule, operation)))
              .filter(operation ->
                  (present.foreignFields().contains(Resource.ACLS) || !request.isUnrecorded())
                      && request
                          .handChanges()
                          .keeps(acl(request.principal(present.name()), rule, operation)))
              .toList();
      if (!operations.isEmpty()) {
        ObjectNode copy = rule.deepCopy();
        copy.remove("operation");
        kept.add(copy.setAll(Json.object("operations", operations).node()));
      }
    }
    return kept;
  }

  private static Resource withRules(Resource user, List<JsonNode> added, boolean hasList) {
    if (added.isEmpty() && !hasList) {
      return user;
    }
    ObjectNode json = user.json().deepCopy();
    ArrayNode rules =
        json.withObject(AUTHORIZATION).put("type", "simple").withArrayProperty("acls");
    rules.addAll(added);
    return new Resource(Kind.USER, json);
  }

  private static Resource withAclsOf(Resource from, Resource to) {
    ObjectNode json = to.json().deepCopy();
    json.withObject("/spec").set("authorization", from.json().at(AUTHORIZATION));
    return new Resource(Kind.USER, json);
  }

  private static Stream<JsonNode> rules(Resource user) {
    return user.json().at(AUTHORIZATION + "/acls").valueStream();
  }

  private static boolean isDenial(JsonNode rule) {
    return rule.path("type").asText().equals("deny");
  }

  private static Stream<String> operations(JsonNode rule) {
    return Stream.concat(
            Stream.ofNullable(rule.get("operation")), rule.path("operations").valueStream())
        .map(JsonNode::asText);
  }

  private static AclPlan acl(String user, JsonNode rule, String operation) {
    String resource = inKafka(rule.at("/resource/type").asText());
    boolean isCluster = resource.equals("CLUSTER");
    return new AclPlan(
        user,
        resource,
        isCluster ? "kafka-cluster" : rule.at("/resource/name").asText(),
        !isCluster && rule.at("/resource/patternType").asText().equals("prefix"),
        inKafka(operation),
        isDenial(rule),
        rule.path("host").asText("*"));
  }

  /** Returns Kafka's name of an operation or a type, such as {@code TRANSACTIONAL_ID}. */
  private static String inKafka(String name) {
    return name.replaceAll("(?<=.)(?=[A-Z])", "_").toUpperCase(Locale.ROOT);
  }
}
