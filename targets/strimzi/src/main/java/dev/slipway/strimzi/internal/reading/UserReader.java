package dev.slipway.strimzi.internal.reading;

import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.text.Principals;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.kubernetes.internal.render.template.ResourceField;
import dev.slipway.strimzi.internal.rendering.UserRenderer;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.verify.internal.existing.AclFormats;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads the users of a cluster. */
final class UserReader {
  private static final Map<String, AclSpec.Resource> RESOURCES =
      Map.of(
          "topic",
          AclSpec.Resource.TOPIC,
          "group",
          AclSpec.Resource.GROUP,
          "cluster",
          AclSpec.Resource.CLUSTER,
          "transactionalId",
          AclSpec.Resource.TRANSACTIONAL_ID);

  private static final int MAX_NAME_LENGTH = 63;

  private final Names names;
  private final boolean authorizes;
  private final Map<String, ResourceField> superUsers = new TreeMap<>();

  UserReader(Names names, ResourceField authorization) {
    this.names = names;
    this.authorizes = authorization.exists();
    if (!authorization.get("type").consume("simple")) {
      authorization
          .get("type")
          .omit("Slipway uses Kafka's own authorizer, so users may only do what their ACLs allow");
    }
    authorization.get("superUsers").items().forEach(user -> superUsers.put(user.required(), user));
  }

  static Optional<Authentication> authentication(ResourceField type) {
    return Stream.of(Authentication.MUTUAL_TLS, Authentication.SCRAM_SHA_512)
        .filter(way -> type.consume(UserRenderer.type(way)))
        .findAny();
  }

  /** Checks whether anonymous clients may do everything, and only Slipway has a user. */
  boolean isOpen(List<ResourceField> users) {
    return (!authorizes || superUsers.containsKey(UserPlan.ANONYMOUS))
        && users.stream()
            .map(ResourceSelection::name)
            .allMatch(names.admin(Authentication.MUTUAL_TLS)::equals);
  }

  /**
   * Adds the users. Without an authorizer, each of them may do everything.
   *
   * @param isOpen whether the specification has {@code allowAnonymous}
   */
  void read(
      List<ResourceField> users,
      List<ListenerSecuritySpec> listeners,
      boolean admitsAnonymous,
      boolean isOpen,
      SecuritySpec.Builder security) {
    boolean hasOtherCa = listeners.stream().anyMatch(listener -> listener.clientCa().isPresent());
    boolean hasOwnCa =
        listeners.stream()
            .anyMatch(listener ->
                listener.authentication().equals(Optional.of(Authentication.MUTUAL_TLS)));
    boolean hasProvider = listeners.stream().anyMatch(listener -> listener.oauth().isPresent());
    Set<String> known = new HashSet<>();
    for (ResourceField user : users) {
      String name = ResourceSelection.name(user);
      known.add(name);
      ResourceField type = user.get("spec", "authentication", "type");
      Optional<Authentication> authentication =
          type.is("tls-external") ? Optional.of(Authentication.MUTUAL_TLS) : authentication(type);
      boolean hasCertificate = authentication.equals(Optional.of(Authentication.MUTUAL_TLS));
      boolean isSuperUser = superUsers.remove((hasCertificate ? "CN=" : "") + name) != null;
      if (!authentication.map(names::admin).equals(Optional.of(name))) {
        UserSpec.Builder builder = UserSpec.builder().name(name).admin(isSuperUser || !authorizes);
        if (hasCertificate && hasOtherCa && (type.is("tls-external") || !hasOwnCa)) {
          type.skip();
          builder.subject("CN=" + name);
        } else {
          authentication
              .or(() -> Optional.of(Authentication.OAUTH).filter(way -> hasProvider))
              .ifPresent(builder::authentication);
        }
        security.user(user.guarded(() -> user(user.get("spec"), builder, isSuperUser)));
      }
    }
    if ((superUsers.remove(UserPlan.ANONYMOUS) != null || (admitsAnonymous && !authorizes))
        && !isOpen) {
      security.user("anonymous", user -> user.authentication(Authentication.NONE).admin(true));
    }
    if (!authorizes && (hasOtherCa || hasProvider)) {
      // The CA and the provider also know users without a KafkaUser.
      security
          .allowUnlistedUsers(true)
          .acl(acl -> acl.topic("*").allow(AclSpec.Operation.ALL))
          .acl(acl -> acl.group("*").allow(AclSpec.Operation.ALL))
          .acl(acl -> acl.transactionalId("*").allow(AclSpec.Operation.ALL));
    }
    superUsers.forEach((principal, entry) -> {
      boolean isSubject = Principals.distinguishedName(principal).isPresent();
      if (known.contains(principal)) {
        entry.note(
            "this entry has no effect, since the principal of that KafkaUser begins with CN=");
      } else if (isSubject ? hasOtherCa : hasProvider) {
        security.user(superUser(principal, isSubject));
      } else {
        entry.omit("this super user is left out, since it has no KafkaUser with that principal");
      }
    });
  }

  private static UserSpec superUser(String principal, boolean isSubject) {
    String name = UserPlan.objectName(principal).replaceFirst("^-+", "");
    UserSpec.Builder user =
        UserSpec.builder()
            .name(
                name.substring(Math.max(0, name.length() - MAX_NAME_LENGTH))
                    .replaceFirst("^[-.]+", ""))
            .admin(true);
    if (!name.equals(principal) || name.length() > MAX_NAME_LENGTH) {
      user.subject(principal);
    }
    return (isSubject ? user : user.authentication(Authentication.OAUTH)).build();
  }

  private UserSpec user(ResourceField spec, UserSpec.Builder user, boolean isSuperUser) {
    ResourceField password = spec.get("authentication", "password", "valueFrom", "secretKeyRef");
    password.get("name").text().ifPresent(user::passwordSecret);
    password.get("key").text().ifPresent(user::passwordKey);
    spec.get("quotas", "producerByteRate")
        .number(0)
        .filter(rate -> rate > 0)
        .map(DataSize::new)
        .ifPresent(user::producerByteRate);
    spec.get("quotas", "consumerByteRate")
        .number(0)
        .filter(rate -> rate > 0)
        .map(DataSize::new)
        .ifPresent(user::consumerByteRate);
    spec.get("quotas", "requestPercentage")
        .number(0)
        .filter(percent -> percent > 0)
        .ifPresent(user::requestPercentage);
    if (authorizes && !isSuperUser) {
      spec.get("authorization", "type").consume("simple");
      spec.get("authorization", "acls")
          .items()
          .forEach(rule -> rule.guarded(() -> acl(rule)).ifPresent(user::acl));
    } else {
      spec.get("authorization").note("the user may do everything");
    }
    return user.build();
  }

  /** Returns the ACL of a rule; empty if a specification can't have it. */
  private static Optional<AclSpec> acl(ResourceField rule) {
    ResourceField type = rule.get("resource", "type");
    AclSpec.Resource resource =
        Optional.ofNullable(RESOURCES.get(type.required()))
            .orElseThrow(() -> type.invalid("one of " + new TreeSet<>(RESOURCES.keySet())));
    boolean isCluster = resource == AclSpec.Resource.CLUSTER;
    String name =
        isCluster
            ? AclFormats.CLUSTER
            : ResourceSelection.requireText(rule.get("resource", "name"));
    boolean isPrefix =
        !isCluster && isSecond(rule.get("resource", "patternType"), "literal", "prefix");
    if (isCluster) {
      rule.get("resource").skip();
    }
    String host = rule.get("host").text().orElse("*");
    List<AclSpec.Operation> operations =
        Stream.concat(
                Stream.of(rule.get("operation")).filter(ResourceField::exists),
                rule.get("operations").items().stream())
            .map(UserReader::operation)
            .toList();
    boolean denies = isSecond(rule.get("type"), "allow", "deny");
    if (!AclFormats.isUsable(resource.name(), name, isPrefix, host)) {
      rule.omit(
          AclFormats.endsWithAsterisk(name, isPrefix)
              ? "the ACL is left out, since Kafka takes the * in its name literally; for a prefix, remove the * and set patternType: prefix"
              : "the ACL has no effect, since no resource can have such a name, or no client such an address");
      return Optional.empty();
    }
    AclSpec.Builder acl = AclSpec.builder().resource(resource).name(name).prefixed(isPrefix);
    if (!host.equals("*")) {
      acl.host(host);
    }
    return Optional.of((denies ? acl.denies(operations) : acl.allows(operations)).build());
  }

  /** Checks which of two values a field has. The first is its default. */
  private static boolean isSecond(ResourceField field, String first, String second) {
    if (field.exists() && !field.consume(first) && !field.consume(second)) {
      throw field.invalid(first + " or " + second);
    }
    return field.consume(second);
  }

  private static AclSpec.Operation operation(ResourceField field) {
    return Stream.of(AclSpec.Operation.values())
        .filter(operation -> field.consume(UserRenderer.operation(operation.name())))
        .findAny()
        .orElseThrow(() -> field.invalid("an operation, such as Read or DescribeConfigs"));
  }
}
