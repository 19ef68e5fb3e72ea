package dev.slipway.core.internal.access;

import dev.slipway.core.internal.plan.AclPlan;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The permissions of a kind of client.
 *
 * @param extent how much the client may do
 * @param mayDescribeAcls whether Kafka may answer its request for the ACLs
 */
public record ClientPermissions(Extent extent, boolean mayDescribeAcls) {
  static final ClientPermissions NONE = new ClientPermissions(Extent.NOTHING, false);
  static final ClientPermissions ALL = new ClientPermissions(Extent.EVERYTHING, true);

  /** The permissions that ACLs give which the specification doesn't have. */
  static final ClientPermissions UNKNOWN = new ClientPermissions(Extent.SOMETHING, true);

  private static final Set<String> IMPLY_DESCRIBE = Set.of("ALL", "ALTER", "DESCRIBE");

  /** The extent of the permissions, in ascending order. */
  public enum Extent {
    NOTHING,
    SOMETHING,
    EVERYTHING
  }

  /** Returns the permissions that some ACLs give. A denial may leave some, so it removes none. */
  static ClientPermissions of(Stream<AclPlan> acls) {
    List<AclPlan> allowed = acls.filter(acl -> !acl.isDenied()).toList();
    return allowed.isEmpty()
        ? NONE
        : new ClientPermissions(
            Extent.SOMETHING,
            allowed.stream()
                .anyMatch(acl ->
                    acl.resource().equals("CLUSTER") && IMPLY_DESCRIBE.contains(acl.operation())));
  }

  /** Checks whether the client may do anything. */
  public boolean any() {
    return extent != Extent.NOTHING;
  }
}
