package dev.slipway.backup;

import dev.slipway.backup.ClusterSnapshot.Acl;
import dev.slipway.backup.ClusterSnapshot.Quota;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.text.ShortList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/**
 * The ACLs and quotas of a backup that a cluster gets. A secured one gets only those of users that
 * no specification manages: its own may have withdrawn the others.
 */
record RestoredPermissions(ClusterSnapshot snapshot, Optional<SecurityPlan> security) {
  private static final String USER = "User:";
  private static final int MAX_NAMES = 20;

  List<Acl> acls() {
    Predicate<String> isRestored = isRestored();
    return snapshot.rights().stream()
        .filter(acl -> isRestored.test(acl.principal()) || isDeniedToAll(acl))
        .toList();
  }

  /** Checks whether an ACL limits what the restored ones allow. */
  private boolean isDeniedToAll(Acl acl) {
    return acl.principal().equals(USER + "*")
        && acl.permission().equals("DENY")
        && security.filter(plan -> plan.spec().deleteOtherUsers()).isEmpty();
  }

  List<Quota> quotas() {
    Predicate<String> isRestored = isRestored();
    return snapshot.quotas().stream()
        .filter(quota -> principal(quota).allMatch(isRestored))
        .toList();
  }

  private static Stream<String> principal(Quota quota) {
    return Stream.ofNullable(quota.entity().get(ClientQuotaEntity.USER))
        .filter(user -> !user.isEmpty())
        .map(user -> USER + user);
  }

  private Predicate<String> isRestored() {
    List<String> specified = snapshot.specifiedUsers();
    if (security.isEmpty()) {
      return principal -> true;
    }
    if (specified == null || security.get().spec().deleteOtherUsers()) {
      return principal -> false;
    }
    Set<String> managed =
        Stream.of(specified, security.get().principals(), List.of(UserPlan.ANONYMOUS, "*"))
            .flatMap(Collection::stream)
            .map(user -> USER + user)
            .collect(Collectors.toSet());
    return principal -> !managed.contains(principal);
  }

  /**
   * Returns notes on the principals that are restored into a secured cluster, and on the others.
   */
  List<String> notes() {
    if (security.isEmpty()) {
      return List.of();
    }
    Map<Boolean, List<String>> principals =
        Stream.concat(
                snapshot.rights().stream().map(Acl::principal),
                snapshot.quotas().stream().flatMap(RestoredPermissions::principal))
            .distinct()
            .sorted()
            .collect(Collectors.partitioningBy(isRestored()));
    return Stream.concat(
            note(
                "ACLs and quotas of %s were not restored, since a specification manages these principals"
                    + (snapshot.rights().stream().anyMatch(this::isDeniedToAll)
                        ? "; what is denied to User:* stays denied"
                        : "")
                    + (snapshot.specifiedUsers() == null
                        ? "; this backup doesn't record which users were specified"
                        : ""),
                principals.getOrDefault(false, List.of())),
            note(
                "restored ACLs and quotas of unmanaged principals: %s",
                principals.getOrDefault(true, List.of())))
        .toList();
  }

  private static Stream<String> note(String text, List<String> principals) {
    return principals.isEmpty()
        ? Stream.of()
        : Stream.of(text.replace("%s", ShortList.of(principals, MAX_NAMES)));
  }

  /** Checks whether ACLs would deny the requests of brokers with these settings. */
  static boolean lockOutBrokers(List<Acl> acls, Config brokers) {
    ConfigEntry authorizer = brokers.get("authorizer.class.name");
    return authorizer != null
        && authorizer.value() != null
        && !authorizer.value().isEmpty()
        && brokers.get("super.users") == null
        && !allowsClusterActions(acls);
  }

  private static boolean allowsClusterActions(List<Acl> acls) {
    return acls.stream()
        .filter(acl -> acl.resource().equals("CLUSTER") && acl.permission().equals("ALLOW"))
        .anyMatch(acl -> Set.of("ALL", "CLUSTER_ACTION").contains(acl.operation()));
  }
}
