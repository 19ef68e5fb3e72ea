package dev.slipway.kubernetes.internal.change.detail;

import dev.slipway.core.internal.advice.Operation;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The codes of the reasons and consequences of changes, with their texts. */
public enum ChangeReason {
  /** A text that another component has written. It is printed, and has no other effect. */
  DESCRIBED("%s"),

  // Kubernetes objects
  MISSING("it does not exist"),
  TERMINATING("it is being deleted"),
  NOT_APPLIED("it was not applied by Slipway"),
  FOREIGN("it exists and does not belong to this cluster"),
  CHANGED_OUTSIDE("%s was changed outside Slipway"),
  OTHER_STATE("the stored specification and plan change"),
  OTHER_CONFIGURATION("the configuration of its pods changes"),
  OTHER_RENDERING("Slipway renders it differently"),
  OTHER_KEYS("these keys change: %s"),
  OTHER_ANNOTATIONS("these annotations change: %s"),
  OTHER_SIZE("its size changes to %s"),
  OTHER_RACKS("brokers take their rack from the label %s of their Kubernetes node when they start"),
  NODES_FORBIDDEN("the account may not list Kubernetes nodes; grant 'list' of nodes"),
  NEVER_BOUND("its storage changes, and it has never had a volume"),
  OBSOLETE("it is no longer specified"),
  REFUSED_IN_DRY_RUN("%s", true),
  // Moves to other volumes
  OTHER_VOLUME("it has %s, and is replaced by %s"),
  MOVING_NODE("it starts with a new volume"),
  SELECTED_NODE("for a moment, its claim template names the Kubernetes node of each new volume"),
  BOTH_PLACEMENTS("until the last node has moved, its pods may also have the former placement"),
  LEFT_PLACEMENTS_IN_TEMPLATE("an interrupted move has left the placements of both volumes in it"),
  LEFT_PLACEMENTS("it was created during a move, and may have the former placement"),
  TRIAL_VOLUME(
      "before each node moves, a pod with the planned placement tries a new volume; both are deleted again"),
  LEFT_SELECTED_NODE(
      "an interrupted move has left the name of a Kubernetes node in its claim template"),
  LEFT_TRIAL("an interrupted move to other volumes may have left one"),
  SECOND_REPLICAS("single replicas are copied while their broker moves"),

  // Restarts
  OUTDATED("it was created with another template or configuration"),
  OTHER_VALUES("%s changes"),
  REMOVED_SETTING("%s is removed"),
  ADDED_METRICS("the metrics %s is added"),
  REMOVED_METRICS("the metrics %s is removed"),
  RESTART_REQUESTED("requested by 'kubectl rollout restart'"),
  NAMED_BY_CALLER("a restart is requested"),
  METADATA_LOST("the only %s restarts and has no volume, so all topics are lost"),
  PODS_FORBIDDEN("labels or annotations change, and the account may not patch pods"),
  STOPPED_BROKER("an interrupted call has stopped its broker"),
  PENDING_FOR_SPREAD("it has its volume, and its required spread keeps it pending"),
  OTHER_DEFAULT_REPLICAS("the default number of replicas changes"),
  RESTARTED_CONTAINER("its container has restarted, and may have read the former files"),
  REFUSED_IMAGE("the container runtime refuses the name of its image"),
  UNRECORDED_DATA("it isn't recorded yet that their volumes have data"),
  DATA_LOST("it is the only one and has no volume, so its data is lost", true),

  // Brokers
  DYNAMIC_SETTINGS(
      "their dynamic settings are deleted, so that a later cluster with this metadata uses its own"),

  DRAINED("fewer brokers are specified; its partitions move to the others first"),
  STILL_REGISTERED("it is removed, but Kafka may still have its registration"),
  DRAIN_TAKEN_BACK("a removal of brokers is taken back, so its running ones are canceled"),
  JOINS_QUORUM("it joins the KRaft quorum"),
  LEAVES_QUORUM("it leaves the KRaft quorum"),
  AUTO_JOIN("it runs with auto-join, and would join the KRaft quorum again after its removal"),
  OTHER_VOTERS("its files will list the planned voters"),
  LEFT_THROTTLE("an interrupted call has left it on the brokers and on %s"),
  OTHER_LISTENERS("their dynamic listeners differ from the planned ones"),
  ADDRESS_AWAITED("it will advertise %s once that is known"),
  ADVERTISES("it will advertise %s"),
  OPENS("it will open %s, advertise %s"),
  CLOSES("it will close %s, advertise %s"),
  OPENS_AND_CLOSES("it will open %s, close %s, advertise %s"),
  ADDRESS_MISSING(
      "a load balancer's address is missing; its broker advertises the previous address until a new address is assigned"),
  MORE_THAN_ADDRESSES(
      "the cluster differs from its specification in more than its addresses; deploy the specification to apply all changes"),
  ADDRESSES_NEED_RESTART(
      "an address has changed, and brokers with KRaft or TLS read their addresses only when they start; deploy the same specification, which restarts the brokers"),
  BOOTSTRAP_ADDRESS_CHANGED(
      "a bootstrap load balancer has lost or changed its address; deploy the same specification, which gives its address to clients and certificates"),

  // Topics and users
  PASSWORD("password"),
  OTHER_PASSWORD("other password"),
  INTERRUPTED_UPDATE("completes an interrupted update"),
  PARTITION_PER_BROKER("partitions %s → %s, one for each broker"),
  REPLICAS_IF_EXISTING("replicas %s → %s, if it exists"),
  REPLICAS_FOR_MINIMUM(
      "gets more replicas if its replication factor is between 2 and the new min.insync.replicas"),
  TEMPORARY_REPLICAS("single replicas are copied while brokers without volumes restart"),
  LEFT_REPLICAS("its temporary second replicas are removed"),
  OUTDATED_MINIMUM("its min.insync.replicas from a time with fewer brokers is removed"),
  TOPIC_EXISTS("the topic exists already, and keeps its records and other settings", true),
  TOPIC_STAYS("the topic stays in Kafka", true),

  // Stages
  OTHER_SERVERS("it will have %s servers, which are added or removed one at a time"),
  NEW_PROTOCOL("to use the protocol of Kafka %s, once every broker runs that version"),
  OTHER_FEATURES("%s → %s"),
  CAN_BE_HELD(Operation.HOLD_BEFORE_FINALIZING, "%s skips this step, so that you can downgrade"),
  LAST_SECURITY_STAGE("once more, one node at a time, until they use %s"),
  SECURITY_STAGES("%s more times, one node at a time, until they use %s"),
  OTHER_CLIENT_SETTINGS("clients of a listener whose protocol changes need other settings", true),
  NOT_SECURED("the specification has no security"),
  CONTROLLERS_WAIT("they wait for the brokers, and no node restarts"),
  METADATA_COPIED("the controllers then copy the metadata"),
  KRAFT_MODE("they run in KRaft mode"),
  REVERSIBLE("a rollback is possible", true),
  MIGRATION_FINALIZED("they stop writing to ZooKeeper; no rollback is possible from here on"),
  ZOOKEEPER_UNUSED("Kafka no longer uses it; its volumes are kept"),
  CLUSTER_ID_RECORDED(
      "they get the cluster id, so the StatefulSet is created again; no pod restarts"),
  ZOOKEEPER_MODE("they use ZooKeeper again"),
  CONTROLLERS_UNUSED(
      "ZooKeeper has the metadata; the volumes stay if the controllers' metadata differs from it"),
  FORMER_SETTINGS("they get their former settings"),

  // Deletions
  CLUSTER_DELETED("its cluster is deleted"),
  DATA_DELETED("its data is deleted, too"),
  CREATED_FOR_CLUSTER("it was created for the cluster"),
  NOT_EMPTY("it contains %s"),
  GRACE_PERIOD("each node has %s s to close its logs", true),

  // Recovery
  ELECTED("broker %s becomes its leader; any records from offset %s on are lost"),

  // Takeovers
  ORPHANED("its pods keep running; they and their claims get the label of the cluster"),
  LABELED("it gets the label of the cluster"),
  ADOPTS_PODS("it adopts the running pods"),
  OTHER_IMAGE("it will run %s on its volume"),
  FINISH_FINALIZES("finish() finalizes an upgrade", true),
  FORMER_IMAGES("rollBack() starts the former images again, so they must still be available: %s"),

  // Resources of the Strimzi operator
  RESOURCE_MISSING("it doesn't exist"),
  INTERRUPTED_CHANGE("an earlier change was interrupted"),
  REFUSED_BY_OPERATOR("the operator has refused it before"),
  OTHER_METADATA("its labels or annotations have changed"),
  OTHER_POOLS("its node pools change"),
  FEWER_BROKERS("the specification has fewer brokers"),
  UNSPECIFIED("it isn't specified"),
  USER_DELETED("the operator deletes its credentials, ACLs and quotas", true),
  METRICS_REMOVED("the nodes have no metrics", true);

  private final String format;
  private final boolean isConsequence;
  private final @Nullable Operation advice;

  ChangeReason(String format) {
    this(format, false);
  }

  ChangeReason(String format, boolean isConsequence) {
    this.format = format;
    this.isConsequence = isConsequence;
    this.advice = null;
  }

  /** Creates a note that names an operation. Its spelling is no argument, so no approval has it. */
  ChangeReason(Operation advice, String format) {
    this.format = format;
    this.isConsequence = true;
    this.advice = advice;
  }

  /** Returns the statement of this reason, with the names and numbers that its text has. */
  public Statement of(Object... arguments) {
    return new Statement(this, Stream.of(arguments).map(String::valueOf).toList());
  }

  boolean isConsequence() {
    return isConsequence;
  }

  String text(List<String> arguments) {
    return advice == null ? format.formatted(arguments.toArray()) : format.formatted(advice);
  }
}
