package dev.slipway.verify.existing;

import dev.slipway.core.internal.user.QuotaEntity;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.TextFormat;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.ListenerSecurity.MutualTls;
import dev.slipway.core.plan.UserPlan;
import dev.slipway.verify.internal.existing.Omissions;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Expresses the ACLs, quotas and users of a running cluster as a part of a specification. An
 * instance is for one run.
 */
final class UserTranslator {
  private static final String USER = "User:";
  private static final String ANONYMOUS = "anonymous";
  private static final int LONGEST_NAME = 48;

  /**
   * An address as Java prints it. Kafka compares the texts, so no client has one in another form.
   */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "((25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(?!$)|$)){4}|([0-9a-f]{1,4}:){7}[0-9a-f]{1,4}");

  private static final Pattern COMMON_NAME = Pattern.compile("(?:^|,)\\s*CN=([^,]+)");
  private static final Pattern RESERVED =
      Pattern.compile(
          "(?i)(slipway|" + MutualTls.NODES + ")|(slipway|ca|metrics|listener)_.*|(?-i:ANONYMOUS)");

  private static final Set<String> OPERATIONS =
      Set.copyOf(Stream.of(AclSpec.Operation.values()).map(Enum::name).toList());

  private final Omissions omissions;

  /** The names in the specification, by principal. */
  private final Map<String, String> names = new TreeMap<>();

  UserTranslator(Omissions omissions) {
    this.omissions = omissions;
  }

  /**
   * Returns the security; empty if the cluster has neither ACLs, nor quotas, nor users.
   *
   * @param acls empty if the cluster has no authorizer, or they can't be read
   * @param withPasswords the users that have passwords for SCRAM
   * @param protocol the security protocol of the client that has read them
   */
  Optional<SecuritySpec> security(
      Optional<Collection<AclBinding>> acls,
      boolean hasAuthorizer,
      Map<QuotaEntity, Map<String, Double>> quotas,
      List<String> withPasswords,
      String protocol) {
    boolean authorizes = acls.isPresent() || hasAuthorizer;
    if (!authorizes && quotas.isEmpty() && withPasswords.isEmpty()) {
      if (!protocol.equalsIgnoreCase("PLAINTEXT")) {
        omissions.add(
            "TLS and SASL are left out, since no user is known and everybody may do everything");
      }
      return Optional.empty();
    }
    Map<String, List<AclSpec>> byPrincipal = acls(acls.orElse(List.of()));
    Set<String> principals = new TreeSet<>(byPrincipal.keySet());
    principals.remove(SharedPermissions.EVERY_USER);
    quotas
        .keySet()
        .forEach(
            entity ->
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
    names.forEach(
        (principal, name) -> {
          UserSpec.Builder user = UserSpec.builder().name(name).admin(!authorizes);
          byPrincipal.getOrDefault(principal, List.of()).forEach(user::acl);
          if (principal.equals(UserPlan.ANONYMOUS)) {
            user.authentication(Authentication.NONE);
          }
          security.user(user.build());
        });
    byPrincipal.getOrDefault(SharedPermissions.EVERY_USER, List.of()).forEach(security::acl);
    quotas.entrySet().stream()
        .sorted(Comparator.comparing(quota -> quota.getKey().toString()))
        .forEach(quota -> quota(quota.getKey(), quota.getValue()).ifPresent(security::quota));
    if (names.keySet().equals(Set.of(UserPlan.ANONYMOUS))
        && protocol.equalsIgnoreCase("PLAINTEXT")) {
      security.plaintext("client", "as in the cluster that was read");
    } else if (names.containsKey(UserPlan.ANONYMOUS)) {
      security.listener("client", Authentication.NONE);
    } else if (usesSasl) {
      security.listener("client", Authentication.SCRAM_SHA_512);
    }
    omissions.add(
        "passwords and certificates are left out, and so are users without a SCRAM password, an ACL or a quota");
    if (!authorizes) {
      omissions.add("the cluster has no authorizer, so each user has all permissions");
    }
    return Optional.of(security.build());
  }

  /** Gives each principal a name that a specification may have. Those that are valid stay. */
  private void name(Set<String> principals) {
    Set<String> taken = new HashSet<>();
    principals.stream()
        .filter(
            principal ->
                principal.equals(validName(principal))
                    && taken.add(principal.toLowerCase(Locale.ROOT)))
        .forEach(principal -> names.put(principal, principal));
    for (String principal : principals) {
      if (!names.containsKey(principal)) {
        String name = validName(principal);
        for (int number = 2; !taken.add(name.toLowerCase(Locale.ROOT)); number++) {
          name = validName(principal) + "-" + number;
        }
        names.put(principal, name);
        if (!principal.equals(UserPlan.ANONYMOUS)) {
          omissions.add("users have other names", principal + " is " + name);
        }
      }
    }
  }

  private static String validName(String principal) {
    if (principal.equals(UserPlan.ANONYMOUS)) {
      return ANONYMOUS;
    }
    Matcher subject = COMMON_NAME.matcher(principal);
    String name =
        (subject.find()
                ? subject.group(1)
                : principal.replaceFirst("^system:serviceaccount:([^:]+):(.+)", "$2.$1"))
            .replaceAll("[^A-Za-z0-9._@-]", "-");
    String valid =
        name.matches("[A-Za-z0-9].*") && !RESERVED.matcher(name).matches() ? name : "user-" + name;
    return valid.substring(0, Math.min(valid.length(), LONGEST_NAME));
  }

  /** Returns the ACLs by principal, with all operations on one resource together. */
  private Map<String, List<AclSpec>> acls(Collection<AclBinding> bindings) {
    Map<String, Map<List<String>, List<AclBinding>>> grouped = new TreeMap<>();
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
        omissions.add(
            "ACLs that a specification can't have are left out",
            acl.entry().permissionType()
                + " "
                + acl.entry().principal()
                + " "
                + acl.entry().operation()
                + " "
                + acl.pattern().resourceType()
                + " "
                + acl.pattern().name());
      }
    }
    Map<String, List<AclSpec>> acls = new TreeMap<>();
    grouped.forEach(
        (principal, resources) ->
            acls.put(
                principal,
                resources.entrySet().stream()
                    .sorted(Map.Entry.comparingByKey(order))
                    .map(resource -> acl(resource.getValue()))
                    .toList()));
    return acls;
  }

  private static boolean isExpressible(AclBinding acl) {
    String name = acl.pattern().name();
    boolean isAny = name.equals("*") && acl.pattern().patternType() == PatternType.LITERAL;
    return acl.entry().principal().startsWith(USER)
        && !acl.isUnknown()
        && OPERATIONS.contains(acl.entry().operation().name())
        && !name.isEmpty()
        && name.equals(TextFormat.RESOURCE_NAME.normalize(name))
        && (acl.entry().host().equals("*") || ADDRESS.matcher(acl.entry().host()).matches())
        && (acl.pattern().resourceType() != ResourceType.TOPIC
            || isAny
            || name.matches("(?!\\.\\.?$)[A-Za-z0-9._-]{1,249}"))
        && (acl.pattern().resourceType() != ResourceType.CLUSTER || name.equals("kafka-cluster"));
  }

  private static AclSpec acl(List<AclBinding> ofResource) {
    AclBinding first = ofResource.get(0);
    AclSpec.Builder acl =
        AclSpec.builder()
            .resource(AclSpec.Resource.valueOf(first.pattern().resourceType().name()))
            .name(first.pattern().name())
            .prefixed(first.pattern().patternType() == PatternType.PREFIXED)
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
                  || ADDRESS.matcher(part.getValue()).matches());
      switch (isValid && limits.values().stream().allMatch(limit -> limit > 0)
          ? part.getKey()
          : "") {
        case QuotaEntity.USER -> quota.user(names.getOrDefault(part.getValue(), part.getValue()));
        case QuotaEntity.CLIENT_ID -> quota.clientId(part.getValue());
        case QuotaEntity.IP -> quota.ip(part.getValue());
        default -> {
          omissions.add("quotas that a specification can't have are left out", entity);
          return Optional.empty();
        }
      }
    }
    new TreeMap<>(limits)
        .forEach(
            (name, value) ->
                quota.limit(name, BigDecimal.valueOf(value).stripTrailingZeros().toPlainString()));
    return Optional.of(quota.build());
  }
}
