package dev.slipway.core.internal.user;

import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The ACLs of all users together, and the quotas of any clients. */
public final class SharedPermissions {
  /** The name that stands for every user in an ACL. */
  public static final String EVERY_USER = "*";

  /** The setting with which resources without ACLs are open to every user. */
  public static final String ALLOW_EVERYONE = "allow.everyone.if.no.acl.found";

  private SharedPermissions() {}

  /** Checks whether resources without ACLs are open to every user. */
  public static boolean isOpen(ClusterSpec spec) {
    return Boolean.parseBoolean(spec.kafka().settings().getOrDefault(ALLOW_EVERYONE, "").strip());
  }

  /** Returns the ACLs of every user. */
  public static List<AclPlan> acls(SecuritySpec security) {
    UserSpec.Builder user = UserSpec.builder().name(EVERY_USER);
    security.acls().forEach(user::acl);
    return AclPlan.of(SecuritySpec.builder().user(user.build()).build());
  }

  /**
   * Returns a group that a user may join from this machine. If a permission has a prefix or is for
   * all groups, the group ends with the suffix.
   */
  public static Optional<String> group(SecuritySpec security, String user, String suffix) {
    List<AclPlan> ofGroups =
        Stream.concat(
                AclPlan.of(security).stream().filter(acl -> acl.user().equals(user)),
                acls(security).stream())
            .filter(acl ->
                acl.resource().equals("GROUP") && Set.of("READ", "ALL").contains(acl.operation()))
            .sorted(
                Comparator.comparing(
                        (AclPlan acl) -> !Set.of("*", "127.0.0.1").contains(acl.host()))
                    .thenComparing(acl -> !acl.isPrefix() && !acl.name().equals("*")))
            .toList();
    return ofGroups.stream()
        .filter(acl -> !acl.isDenied())
        .map(acl ->
            acl.isPrefix() ? acl.name() + suffix : acl.name().equals("*") ? suffix : acl.name())
        .filter(group -> ofGroups.stream().noneMatch(acl -> denies(acl, group)))
        .findFirst();
  }

  /** Checks whether a user has permissions, of which none lets it write. */
  public static boolean isReadOnly(SecuritySpec security, String user) {
    List<AclPlan> own =
        AclPlan.of(security).stream().filter(acl -> acl.user().equals(user)).toList();
    return !own.isEmpty()
        && Stream.concat(own.stream(), acls(security).stream())
            .noneMatch(acl -> Set.of("WRITE", "IDEMPOTENT_WRITE", "ALL").contains(acl.operation()));
  }

  private static boolean denies(AclPlan acl, String group) {
    return acl.isDenied()
        && Set.of("*", "127.0.0.1").contains(acl.host())
        && (acl.isPrefix()
            ? group.startsWith(acl.name())
            : acl.name().equals("*") || acl.name().equals(group));
  }

  /** Returns all quotas, also those of users. */
  public static Map<QuotaEntity, Map<String, Double>> quotas(SecurityPlan plan) {
    List<UserPlan> users = plan.allUsers();
    Map<QuotaEntity, Map<String, Double>> quotas = new LinkedHashMap<>();
    users.forEach(user ->
        quotas.put(
            new QuotaEntity(Map.of(QuotaEntity.USER, user.principal())),
            new TreeMap<>(user.quotas())));
    for (QuotaSpec quota : plan.spec().quotas()) {
      Map<String, Double> limits =
          quotas.computeIfAbsent(QuotaEntity.of(quota, users), none -> new TreeMap<>());
      quota.limits().forEach((name, value) -> limits.put(name, Double.valueOf(value)));
    }
    return quotas;
  }

  /**
   * Returns the words to store for all that the plan has ACLs or quotas for, so that a later
   * deployment can delete them.
   */
  public static Set<String> managed(SecurityPlan plan) {
    Set<String> words = new HashSet<>(plan.principals());
    if (!plan.spec().acls().isEmpty()) {
      words.add(EVERY_USER);
    }
    List<UserPlan> users = plan.allUsers();
    plan.spec().quotas().forEach(quota -> words.add(QuotaEntity.of(quota, users).word()));
    return words;
  }
}
