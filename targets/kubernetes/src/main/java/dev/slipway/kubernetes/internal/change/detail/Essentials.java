package dev.slipway.kubernetes.internal.change.detail;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Decides which parts of a diff are never shortened: users, permissions, deletions and refusals.
 * Risks need no decision, since all of them are printed in full.
 */
public final class Essentials {
  /** The groups of subjects that are users or grant access. */
  private static final Set<String> ACCESS_GROUPS =
      Set.of(
          "ACL",
          "User",
          "KafkaUser",
          "NetworkPolicy",
          "AuthorizationPolicy",
          "PeerAuthentication",
          "TrafficTarget",
          "TCPRoute",
          "IngressBackend",
          "Role",
          "RoleBinding",
          "ClusterRole",
          "ClusterRoleBinding");

  /** The options of a specification, and the fields of Strimzi's resources, that grant access. */
  private static final List<FieldPath> ACCESS_PATHS =
      List.of(
          FieldPath.of("security"),
          FieldPath.of("clients"),
          FieldPath.of("networkPolicies"),
          FieldPath.of("patches"),
          FieldPath.of("kafka", "sasl"),
          FieldPath.of("monitoring", "scrapers"),
          FieldPath.of("spec", "kafka", "authorization"));

  /** The names of the settings and fields that grant access, at any place. */
  private static final Pattern ACCESS_NAMES =
      Pattern.compile(
          "sourceRanges|loadBalancerSourceRanges|networkPolicyPeers|super\\.users"
              + "|allow\\.everyone\\.if\\.no\\.acl\\.found|authorizer\\.class\\.name"
              + "|.*principal\\.(mapping|to\\.local)\\.rules");

  private static final Set<ChangeReason> REMOVALS =
      Set.of(ChangeReason.REMOVED_SETTING, ChangeReason.REMOVED_METRICS);

  private Essentials() {}

  /**
   * Checks whether a change is printed with all its causes.
   *
   * @param isRemovedOrRefused whether the action of the change is a removal or a refusal
   */
  public static boolean includeAllOf(ChangeSubject subject, boolean isRemovedOrRefused) {
    return isRemovedOrRefused || ACCESS_GROUPS.contains(subject.group());
  }

  /** Checks whether a cause removes a value or concerns access. */
  public static boolean include(Cause cause) {
    return cause instanceof ValueChange value
        ? value.after().isEmpty() || concernsAccess(value.path())
        : REMOVALS.contains(((Statement) cause).reason());
  }

  /** Checks whether a line of the specification removes something or concerns access. */
  public static boolean include(OptionChange option) {
    if (option instanceof OptionChange.OfPart part) {
      return !part.isAdded() || concernsAccess(part.path()) || part.path().startsWith("listeners");
    }
    return !(option instanceof OptionChange.OfValue line) || include(line.value());
  }

  /** Checks whether an option, a setting or a field has users, permissions or allowed clients. */
  public static boolean concernsAccess(FieldPath path) {
    return ACCESS_PATHS.stream().anyMatch(path::startsWith)
        || path.segments().stream()
            .anyMatch(segment ->
                segment.notation() != FieldPath.Notation.ELEMENT
                    && ACCESS_NAMES.matcher(segment.name()).matches());
  }
}
