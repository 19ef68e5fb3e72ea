package dev.slipway.core.internal.change;

import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.text.PrintableText;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One value that a deployment changes. Its risk and its text are derived from these fields.
 *
 * <p>This type must stay compatible, since the released {@code ClusterAdmin.userChanges} exposes
 * it.
 *
 * @param before the present value; empty if there is none
 * @param after the planned value; empty if the present one is removed
 */
public record Delta(
    Subject subject, String path, Optional<String> before, Optional<String> after, Reason reason) {
  /** Creates a delta; null stands for no value. */
  public static Delta of(
      Subject subject, String path, @Nullable Object before, @Nullable Object after) {
    return new Delta(
        subject,
        path,
        Optional.ofNullable(before).map(String::valueOf),
        Optional.ofNullable(after).map(String::valueOf),
        Reason.DIFFERS);
  }

  /** Creates a delta of a whole subject. */
  public static Delta of(Subject subject, Reason reason) {
    return new Delta(subject, "", Optional.empty(), Optional.empty(), reason);
  }

  /** Returns a copy with another reason. */
  public Delta with(Reason other) {
    return new Delta(subject, path, before, after, other);
  }

  /** Returns a delta for each path with different values, in the order of the paths. */
  public static List<Delta> between(Subject subject, Map<String, ?> before, Map<String, ?> after) {
    return Stream.concat(before.keySet().stream(), after.keySet().stream())
        .distinct()
        .sorted()
        .map(path -> of(subject, path, before.get(path), after.get(path)))
        .filter(delta -> !delta.before.equals(delta.after))
        .toList();
  }

  /** Returns the ACLs that are created, and then those that are deleted. */
  public static List<Delta> ofAcls(Set<AclPlan> before, Set<AclPlan> after) {
    return Stream.concat(
            without(after, before).map(acl -> of(new Subject.Acl(acl), "ACL", null, text(acl))),
            without(before, after).map(acl -> of(new Subject.Acl(acl), "ACL", text(acl), null)))
        .toList();
  }

  private static Stream<AclPlan> without(Set<AclPlan> all, Set<AclPlan> others) {
    return all.stream()
        .filter(acl -> !others.contains(acl))
        .sorted(Comparator.comparing(AclPlan::toString));
  }

  private static String text(AclPlan acl) {
    return (acl.isDenied() ? "deny " : "allow ")
        + acl.operation()
        + " on "
        + acl.resource()
        + " "
        + PrintableText.of(acl.name())
        + (acl.isPrefix() ? "*" : "")
        + (acl.name().contains("*") && !acl.name().equals("*") ? " (with a literal *)" : "")
        + (acl.host().equals("*") ? "" : " from " + acl.host());
  }
}
