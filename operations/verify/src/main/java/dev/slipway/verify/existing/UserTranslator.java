package dev.slipway.verify.existing;

import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.user.QuotaEntity;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.OriginSpec;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.verify.internal.existing.AclFormats;
import dev.slipway.verify.internal.existing.Omissions;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;

/**
 * Expresses the ACLs, quotas and users of a running cluster as a part of a specification. An
 * instance is for one run.
 */
final class UserTranslator {
  private static final String USER = "User:";
  private static final Set<String> OPERATIONS =
      Set.copyOf(Stream.of(AclSpec.Operation.values()).map(Enum::name).toList());

  private final Omissions omissions;
  private final OriginSpec.Builder origin;
  private final Map<String, String> stored;

  /** The names in the specification, by principal. */
  private final Map<String, String> names = new TreeMap<>();

  /**
   * Creates a translator.
   *
   * @param origin receives the principals, and the permissions that are left out
   * @param stored the names that principals keep
   */
  UserTranslator(Omissions omissions, OriginSpec.Builder origin, Map<String, String> stored) {
    this.omissions = omissions;
    this.origin = origin;
    this.stored = stored;
  }

  /**
   * Adds the security, unless the cluster has neither ACLs, nor quotas, nor users. Returns whether
   * it has added it.
   *
   * @param acls empty if the cluster has no authorizer, or they can't be read
   * @param withPasswords the users that have passwords for SCRAM
   * @param protocol the security protocol of the client that has read them
   */
  boolean addTo(
      ClusterSpec.Builder cluster,
      Optional<Collection<AclBinding>> acls,
      boolean hasAuthorizer,
      Map<QuotaEntity, Map<String, Double>> quotas,
      List<String> withPasswords,
      String protocol) {
    boolean authorizes = acls.isPresent() || hasAuthorizer;
    if (!authorizes && quotas.isEmpty() && withPasswords.isEmpty()) {
      if (!protocol.equalsIgnoreCase("PLAINTEXT")) {
        omissions.add(
            Impact.ACCESS,
            "TLS and SASL are left out, since no user is known and everybody may do everything");
      }
      return false;
    }
    Map<String, List<AclSpec>> byPrincipal = acls(acls.orElse(List.of()));
    Set<String> principals = new TreeSet<>(byPrincipal.keySet());
    principals.remove(SharedPermissions.EVERY_USER);
    quotas
        .keySet()
        .forEach(entity ->
            Optional.ofNullable(entity.names().get(QuotaEntity.USER))
                .filter(user -> !user.equals(QuotaSpec.DEFAULT))
                .ifPresent(principals::add));
    // Slipway creates its own users in each secured cluster.
    withPasswords.stream()
        .filter(user -> !user.equals(MutualTls.ADMIN) && !user.startsWith(MutualTls.ADMIN + "_"))
        .forEach(principals::add);
    boolean usesSasl = protocol.toUpperCase(Locale.ROOT).startsWith("SASL");
    if (!authorizes && !usesSasl) {
      principals.add(UserPlan.ANONYMOUS);
    }
    name(principals);

    SecuritySpec.Builder security = SecuritySpec.builder();
    names.forEach((principal, name) -> {
      UserSpec.Builder user = UserSpec.builder().name(name).admin(!authorizes);
      byPrincipal.getOrDefault(principal, List.of()).forEach(user::acl);
      if (principal.equals(UserPlan.ANONYMOUS)) {
        user.authentication(Authentication.NONE);
      }
      security.user(user.build());
    });
    List<AclSpec> ofAll = byPrincipal.getOrDefault(SharedPermissions.EVERY_USER, List.of());
    ofAll.forEach(security::acl);
    // In the original, these ACLs allow every client that can connect.
    security.allowUnlistedUsers(ofAll.stream().anyMatch(acl -> !acl.allows().isEmpty()));
    quotas.entrySet().stream()
        .sorted(Comparator.comparing(quota -> quota.getKey().toString()))
        .forEach(quota -> quota(quota.getKey(), quota.getValue()).ifPresent(security::quota));
    if (protocol.equalsIgnoreCase("PLAINTEXT")) {
      boolean hasUsers = principals.stream().anyMatch(user -> !user.equals(UserPlan.ANONYMOUS));
      UserListener.openClient(cluster, security, hasUsers, omissions);
    } else if (names.containsKey(UserPlan.ANONYMOUS)) {
      security.listener("client", Authentication.NONE);
    } else if (protocol.equalsIgnoreCase("SASL_PLAINTEXT")) {
      security.listener(
          "client",
          listener ->
              listener
                  .authentication(Authentication.SCRAM_SHA_512)
                  .plaintext("as in the original"));
    } else if (usesSasl) {
      security.listener("client", Authentication.SCRAM_SHA_512);
    }
    omissions.note(
        Impact.ACCESS,
        "passwords and certificates are left out, and so are users without a SCRAM password, an ACL or a quota");
    if (!authorizes) {
      omissions.note(
          Impact.OTHER, "the cluster has no authorizer, so each user has all permissions");
    }
    cluster.security(security.build());
    return true;
  }

  private void name(Set<String> principals) {
    names.putAll(UserNames.of(principals, stored));
    names.forEach((principal, name) -> {
      if (!principal.equals(name)) {
        origin.principal(name, principal);
        if (!principal.equals(UserPlan.ANONYMOUS)) {
          omissions.note(Impact.ACCESS, "users have other names", principal + " is " + name);
        }
      }
    });
  }

  /** Returns the ACLs by principal, with all operations on one resource together. */
  private Map<String, List<AclSpec>> acls(Collection<AclBinding> bindings) {
    Map<String, Map<List<String>, List<AclBinding>>> grouped = new TreeMap<>();
    Set<String> others = new TreeSet<>();
    Comparator<List<String>> order = Comparator.comparing(Object::toString);
    for (AclBinding acl : bindings) {
      if (isExpressible(acl)) {
        grouped
            .computeIfAbsent(
                acl.entry().principal().substring(USER.length()), none -> new HashMap<>())
            .computeIfAbsent(
                List.of(
                    acl.pattern().resourceType().name(),
                    acl.pattern().name(),
                    acl.pattern().patternType().name(),
                    acl.entry().host()),
                none -> new ArrayList<>())
            .add(acl);
      } else {
        others.add(text(acl));
      }
    }
    for (String other : others) {
      omissions.add(Impact.ACCESS, "ACLs that a specification can't have are left out", other);
      origin.otherPermission("ACL " + other);
    }
    Map<String, List<AclSpec>> acls = new TreeMap<>();
    grouped.forEach((principal, resources) ->
        acls.put(
            principal,
            resources.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(order))
                .map(resource -> acl(resource.getValue()))
                .toList()));
    return acls;
  }

  private static String text(AclBinding acl) {
    return "%s %s %s %s %s%s%s"
        .formatted(
            acl.entry().permissionType(),
            acl.entry().principal(),
            acl.entry().operation(),
            acl.pattern().resourceType(),
            isPrefix(acl) ? "with the prefix " : "",
            acl.pattern().name(),
            acl.entry().host().equals("*") ? "" : " from " + acl.entry().host());
  }

  private static boolean isPrefix(AclBinding acl) {
    return acl.pattern().patternType() == PatternType.PREFIXED;
  }

  private static boolean isExpressible(AclBinding acl) {
    return acl.entry().principal().startsWith(USER)
        && !acl.isUnknown()
        && OPERATIONS.contains(acl.entry().operation().name())
        && AclFormats.isUsable(
            acl.pattern().resourceType().name(),
            acl.pattern().name(),
            isPrefix(acl),
            acl.entry().host());
  }

  private static AclSpec acl(List<AclBinding> ofResource) {
    AclBinding first = ofResource.get(0);
    AclSpec.Builder acl =
        AclSpec.builder()
            .resource(AclSpec.Resource.valueOf(first.pattern().resourceType().name()))
            .name(first.pattern().name())
            .prefixed(isPrefix(first))
            .allows(operations(ofResource, AclPermissionType.ALLOW))
            .denies(operations(ofResource, AclPermissionType.DENY));
    return (first.entry().host().equals("*") ? acl : acl.host(first.entry().host())).build();
  }

  private static List<AclSpec.Operation> operations(List<AclBinding> acls, AclPermissionType type) {
    return acls.stream()
        .filter(acl -> acl.entry().permissionType() == type)
        .map(acl -> AclSpec.Operation.valueOf(acl.entry().operation().name()))
        .sorted()
        .toList();
  }

  private Optional<QuotaSpec> quota(QuotaEntity entity, Map<String, Double> limits) {
    QuotaSpec.Builder quota = QuotaSpec.builder();
    for (Map.Entry<String, String> part : entity.names().entrySet()) {
      boolean isValid =
          !part.getValue().isEmpty()
              && (!part.getKey().equals(QuotaEntity.IP)
                  || part.getValue().equals(QuotaSpec.DEFAULT)
                  || AclFormats.isAddress(part.getValue()));
      switch (isValid && limits.values().stream().allMatch(limit -> limit > 0)
          ? part.getKey()
          : "") {
        case QuotaEntity.USER -> quota.user(names.getOrDefault(part.getValue(), part.getValue()));
        case QuotaEntity.CLIENT_ID -> quota.clientId(part.getValue());
        case QuotaEntity.IP -> quota.ip(part.getValue());
        default -> {
          omissions.add(
              Impact.AVAILABILITY, "quotas that a specification can't have are left out", entity);
          origin.otherPermission("quota of " + entity + " " + new TreeMap<>(limits));
          return Optional.empty();
        }
      }
    }
    new TreeMap<>(limits)
        .forEach((name, value) ->
            quota.limit(name, BigDecimal.valueOf(value).stripTrailingZeros().toPlainString()));
    return Optional.of(quota.build());
  }
}
