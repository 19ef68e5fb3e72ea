package dev.slipway.core.internal.change;

import dev.slipway.core.internal.plan.AclPlan;

/**
 * The part of a cluster that a {@link Delta} changes.
 *
 * <p>This type must stay compatible, since {@link Delta} exposes it.
 */
public sealed interface Subject {
  /** Returns the name of the subject; empty if a cluster has only one of its kind. */
  default String name() {
    return "";
  }

  /** The specification. The path of a delta is that of an option in its JSON. */
  record Options() implements Subject {}

  /** The settings of the nodes. The path of a delta is the name of a setting. */
  record Settings() implements Subject {}

  /** A topic. The path of a delta is the name of a setting, or one of the constants. */
  record Topic(String name) implements Subject {
    /** The path of a topic that is created. */
    public static final String WHOLE = "";

    public static final String PARTITIONS = "partitions";
    public static final String REPLICAS = "replicas";
  }

  /** An ACL, which is created or deleted. */
  record Acl(AclPlan acl) implements Subject {
    @Override
    public String name() {
      return "User:" + acl.user();
    }
  }

  /** The password of a principal. The values of a delta are masked. */
  record Password(String name) implements Subject {}

  /** The quotas of a principal or of another entity. The path of a delta is the name of a quota. */
  record Quotas(String name) implements Subject {}

  /**
   * A Kubernetes object, named with its kind and namespace. The path of a delta is that of a field.
   */
  record KubernetesObject(String name) implements Subject {}

  /** The pod of a node, which restarts. */
  record Node(String name) implements Subject {}
}
