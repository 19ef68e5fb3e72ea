package dev.slipway.core.internal.user;

import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.AclPlan;
import dev.slipway.core.plan.SecurityPlan;
import dev.slipway.core.plan.UserPlan;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The ACLs of all users together, and the quotas of any clients. */
public final class SharedPermissions {
  /** The name that stands for every user in an ACL. */
  public static final String EVERY_USER = "*";

  private SharedPermissions() {}

  /** Returns the ACLs of every user. */
  public static List<AclPlan> acls(SecuritySpec security) {
    UserSpec.Builder user = UserSpec.builder().name(EVERY_USER);
    security.acls().forEach(user::acl);
    return AclPlan.of(SecuritySpec.builder().user(user.build()).build());
  }

  /** Returns all quotas, also those of users. */
  public static Map<QuotaEntity, Map<String, Double>> quotas(SecurityPlan plan) {
    List<UserPlan> users = plan.allUsers();
    Map<QuotaEntity, Map<String, Double>> quotas = new LinkedHashMap<>();
    users.forEach(
        user ->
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
