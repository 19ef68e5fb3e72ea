package dev.slipway.admin.internal.request;

import dev.slipway.core.internal.plan.AclPlan;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;

/** Converts the ACLs of Kafka's client. */
public final class AclPlans {

  private AclPlans() {}

  public static AclPlan of(AclBinding acl) {
    return new AclPlan(
        acl.entry().principal().replaceFirst("^User:", ""),
        acl.pattern().resourceType().name(),
        acl.pattern().name(),
        acl.pattern().patternType() == PatternType.PREFIXED,
        acl.entry().operation().name(),
        acl.entry().permissionType() == AclPermissionType.DENY,
        acl.entry().host());
  }
}
