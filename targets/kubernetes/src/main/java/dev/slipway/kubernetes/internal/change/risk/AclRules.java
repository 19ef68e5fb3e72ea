package dev.slipway.kubernetes.internal.change.risk;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.user.PlannedUsers;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The risks of ACLs. An added ACL has none if a former one covered it, and a removed ACL has none
 * if a remaining one covers it.
 *
 * @see <a href="https://kafka.apache.org/39/documentation.html#security_authz">Kafka: authorization
 *     and ACLs</a>
 */
final class AclRules {
  private static final String ANY = "*";

  /** The operations that Kafka allows if one of some others is allowed. */
  private static final Map<String, Set<String>> IMPLIED_BY =
      Map.of(
          "DESCRIBE", Set.of("READ", "WRITE", "DELETE", "ALTER"),
          "DESCRIBE_CONFIGS", Set.of("ALTER_CONFIGS"));

  private final Map<String, List<AclPlan>> before;
  private final Map<String, List<AclPlan>> after;

  /** Creates the rules for the ACLs among the deltas of one change. */
  AclRules(List<Delta> deltas, RiskContext context) {
    Set<AclPlan> added = new HashSet<>();
    Set<AclPlan> removed = new HashSet<>();
    for (Delta delta : deltas) {
      if (delta.subject() instanceof Subject.Acl entry) {
        (delta.after().isPresent() ? added : removed).add(entry.acl());
      }
    }
    Set<AclPlan> former = new HashSet<>(removed);
    Set<AclPlan> remaining = new HashSet<>(added);
    if (!added.isEmpty() || !removed.isEmpty()) {
      context.deployed().map(PlannedUsers::acls).ifPresent(former::addAll);
      context.next().map(PlannedUsers::acls).ifPresent(remaining::addAll);
    }
    former.removeAll(added);
    remaining.removeAll(removed);
    this.before = former.stream().collect(Collectors.groupingBy(AclPlan::user));
    this.after = remaining.stream().collect(Collectors.groupingBy(AclPlan::user));
  }

  List<RiskCode> of(AclPlan acl, boolean isAdded) {
    if (isAdded && !acl.isDenied() && !isWide(acl)) {
      return widensLiteral(acl) && !isCovered(acl, before)
          ? List.of(RiskCode.WIDENED_ACLS)
          : List.of();
    }
    if (isCovered(acl, isAdded ? before : after)) {
      return List.of();
    }
    if (acl.isDenied()) {
      return List.of(isAdded ? RiskCode.ADDED_DENY_ACLS : RiskCode.REMOVED_DENY_ACLS);
    }
    return List.of(isAdded ? RiskCode.ADDED_WIDE_ACLS : RiskCode.REMOVED_PERMISSIONS);
  }

  /** Checks whether the user was allowed the same name with its {@code *} as a character. */
  private boolean widensLiteral(AclPlan acl) {
    return acl.isPrefix()
        && before.getOrDefault(acl.user(), List.of()).stream()
            .anyMatch(former ->
                !former.isDenied()
                    && former.resource().equals(acl.resource())
                    && former.name().equals(acl.name() + ANY));
  }

  private static boolean isWide(AclPlan acl) {
    return acl.name().equals(ANY) || acl.user().equals(ANY) || acl.resource().equals("CLUSTER");
  }

  private static boolean isCovered(AclPlan acl, Map<String, List<AclPlan>> byUser) {
    return Stream.of(acl.user(), ANY)
        .flatMap(user -> byUser.getOrDefault(user, List.of()).stream())
        .anyMatch(wider ->
            wider.isDenied() == acl.isDenied()
                && wider.resource().equals(acl.resource())
                && (wider.host().equals(ANY) || wider.host().equals(acl.host()))
                && coversName(wider, acl)
                && coversOperation(wider, acl));
  }

  private static boolean coversName(AclPlan wider, AclPlan acl) {
    if (wider.isPrefix()) {
      return !isWildcard(acl) && acl.name().startsWith(wider.name());
    }
    return isWildcard(wider) || (!acl.isPrefix() && wider.name().equals(acl.name()));
  }

  private static boolean isWildcard(AclPlan acl) {
    return !acl.isPrefix() && acl.name().equals(ANY);
  }

  private static boolean coversOperation(AclPlan wider, AclPlan acl) {
    return wider.operation().equals("ALL")
        || wider.operation().equals(acl.operation())
        || (!acl.isDenied()
            && IMPLIED_BY.getOrDefault(acl.operation(), Set.of()).contains(wider.operation()));
  }
}
