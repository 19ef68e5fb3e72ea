package dev.slipway.kubernetes.internal.render.label;

/** The labels and annotations that only Slipway reads and writes. */
public final class InternalLabels {
  /** The label with the cluster's name, for other tools. */
  public static final String INSTANCE = "app.kubernetes.io/instance";

  /** The label with the name of the whole application, which is the cluster's name. */
  public static final String PART_OF = "app.kubernetes.io/part-of";

  /** The label with the tool that manages the object: {@value #SLIPWAY}. */
  public static final String MANAGED_BY = "app.kubernetes.io/managed-by";

  /**
   * The label with the version of the program. It is not part of any selector, since selectors are
   * immutable.
   */
  public static final String VERSION = "app.kubernetes.io/version";

  /**
   * The label of the pod that tests ports from outside the mesh, with the name of the tested
   * cluster. Such a pod has no label {@code Labels.CLUSTER}, because it is not a node and must not
   * match a selector of nodes.
   */
  public static final String STRANGER_TO = "slipway.dev/stranger-to";

  /**
   * The label of a Service in a namespace of clients, with the name of the cluster that it leads
   * to. Such a Service has no label {@code Labels.CLUSTER}, so that a cluster of the same name in
   * that namespace does not treat it as its own.
   */
  public static final String ALIAS_OF = "slipway.dev/alias-of";

  /** The label beside {@link #ALIAS_OF} with the namespace of that cluster's brokers. */
  public static final String ALIAS_HOME = "slipway.dev/alias-home";

  /** The value of {@link #MANAGED_BY}. */
  public static final String SLIPWAY = "slipway";

  /**
   * An annotation of a pod template: a digest of the template and of the configuration of all its
   * nodes. Any change of them creates a new revision of the StatefulSet.
   */
  public static final String CONFIG_HASH = "slipway.dev/config-hash";

  /**
   * An annotation of a pod template: for each node, a digest of the template and of that node's own
   * configuration, such as {@code kafka-broker-0=1f0c… kafka-broker-1=77ab…}. A pod keeps the value
   * with which it was created, and needs a restart if its own entry differs. {@code OutdatedPods}
   * lists all reasons for a restart. An additional broker by itself does not restart the others.
   */
  public static final String NODE_HASHES = "slipway.dev/node-hashes";

  /**
   * An annotation of Kafka's pod templates: the names of the settings in the configuration files
   * that can be changed at run time. A pod keeps the values with which it was created, so it needs
   * a restart if one of these settings is removed.
   */
  public static final String DYNAMIC_SETTINGS = "slipway.dev/dynamic-settings";

  /**
   * An annotation of the pod template of controllers without volumes: the default number of
   * replicas of new topics. If there are several controllers, a change of this number restarts
   * them. A single controller is not restarted, since all topics would be lost.
   */
  public static final String COPIES = "slipway.dev/default-copies";

  /**
   * An annotation of a PersistentVolumeClaim in KRaft mode: the cluster id in the data on the
   * volume. If a deleted cluster is deployed again, it finds the id of its kept data here.
   */
  public static final String CLUSTER_ID = "slipway.dev/cluster-id";

  /**
   * An annotation of a PersistentVolumeClaim beside {@link #CLUSTER_ID}: {@code dynamic} if
   * controllers can join and leave the cluster's quorum. Otherwise, the annotation is missing.
   */
  public static final String QUORUM = "slipway.dev/quorum";

  /** The value of {@link #QUORUM}. */
  public static final String DYNAMIC = "dynamic";

  /** The label of a route: an object that a controller must accept. Its value is the listener. */
  public static final String ROUTE_OF = "slipway.dev/route-of";

  private InternalLabels() {}
}
