package dev.slipway.kubernetes.change;

import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.internal.change.detail.DetailedList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A step of a change. {@link Changes#steps()} has the steps in order. Each step detects which of
 * its changes are already made, so an interrupted change continues with the first one that is
 * missing.
 *
 * @param kind the kind of step
 * @param subject the objects of the step, such as {@code brokers}
 * @param changes the single changes, with reasons; a migration into or out of a mesh has none
 *     before it begins
 */
public record Step(Kind kind, String subject, List<Change> changes) {
  /** Copies the list. */
  public Step {
    changes = DetailedList.copyOf(changes);
  }

  /** Returns the action and its subject, such as {@code restart brokers}. */
  public String title() {
    return subject.isEmpty() ? kind.does : kind.does + " " + subject;
  }

  String heading() {
    return title() + " (" + effect() + ")";
  }

  /** Returns the effect on a running cluster. Only settings of brokers can cause a restart. */
  String effect() {
    boolean isOfTopics =
        kind == Kind.SETTINGS
            && !changes.isEmpty()
            && ChangeLine.of(this).stream().allMatch(line -> line.subject().isTopic());
    return isOfTopics ? "restarts none" : kind.risk;
  }

  /** Returns the title with its risk, then a line for each change. */
  @Override
  public String toString() {
    return heading()
        + changes.stream().map(change -> "\n  " + change).collect(Collectors.joining());
  }

  /**
   * The kinds of steps. The order of the constants has no meaning, and a change may have several
   * steps of one kind.
   */
  public enum Kind {
    /** Creates namespaces, before any object in them. */
    NAMESPACES("create namespaces", "does not affect running pods"),
    /** Moves the partitions of brokers that are to be removed to the remaining brokers. */
    DRAIN("drain", "each broker runs until its partitions have moved"),
    /**
     * Applies mesh policies that permit pods inside and outside the mesh, before the first pod
     * migrates.
     */
    CROSS(
        "prepare the migration to",
        "pods inside and outside the mesh can connect until the migration ends"),
    /** Applies Services, because brokers advertise their ports. */
    SERVICES(
        "apply Services",
        "does not affect pods; a replaced port stays open for a while, unless another Service"
            + " needs it"),
    /** Issues missing and expiring certificates and passwords of a secured cluster. */
    CREDENTIALS("issue credentials", "does not affect open connections"),
    /** Applies configuration, service accounts and policies: all objects but workloads. */
    OBJECTS("apply objects", "pods use them after a restart"),
    /**
     * Applies Services in the namespaces of clients, which give the brokers DNS names there. No
     * other object in these namespaces is changed.
     */
    ALIASES("apply names for clients", "in their namespaces; does not affect running pods"),

    /** Enlarges PersistentVolumeClaims. */
    VOLUMES("enlarge volumes", "pods keep running; volumes shrink again only by a move"),
    /** Applies StatefulSets. Existing pods are restarted by later steps only. */
    WORKLOADS("apply StatefulSets", "creates missing pods, restarts none"),
    /**
     * Restarts the pods of one kind, one at a time, while the quorum and the in-sync replicas
     * permit it.
     */
    RESTART("restart", "one at a time, while the quorum and the replicas allow it"),
    /**
     * Makes running brokers read their certificates, and sets the ACLs, passwords and quotas of
     * users.
     */
    SECURITY("update certificates and users", "restarts none; removed permissions end at once"),
    /**
     * Applies monitoring workloads. They need the nodes, and Kubernetes restarts those that
     * changed.
     */
    COMPANIONS("apply monitoring", "does not affect nodes"),
    /** Changes settings of running brokers. A broker that refuses a setting is restarted. */
    SETTINGS("change settings of", "restarts none, unless a broker rejects a setting"),
    /**
     * Updates the advertised addresses of running brokers, since some are only known after the
     * start.
     */
    ADVERTISE(
        "change advertised addresses of", "restarts none; clients get them with new metadata"),
    /** Applies the final mesh policies, once every pod has migrated. */
    POLICIES("apply the policies of", "denies connections from outside the mesh"),
    /** Stops the pods of one kind for good. Pods that others depend on are stopped last. */
    STOP("stop", "no longer available to clients"),
    /** Deletes volumes, if they are to be deleted with their cluster. */
    DISCARD("discard volumes", "their data is lost"),
    /** Removes objects that the cluster does not need. Objects that hold data are never removed. */
    REMOVE("remove", "no data is lost"),
    /**
     * Finalizes an upgrade of Kafka and restarts the brokers, once all of them run the new version.
     */
    FINISH("finish", "restarts brokers one at a time; a downgrade is not possible afterwards"),
    /** Runs a phase of a migration from ZooKeeper to KRaft, or of its rollback. */
    MIGRATE("migration phase", "the metadata is checked before the deployment continues"),
    /** Repeats all these steps for the next stage of a change that takes several stages. */
    REPEAT("repeat the steps", "once for each further stage"),
    /** Deletes namespaces that were created for the cluster. */
    VACATE("remove namespaces", "deletes all other objects in them too"),
    /** Applies the resources from which the Strimzi operator makes the nodes. */
    OPERATOR(
        "apply resources of the operator",
        "the operator restarts pods one at a time, if necessary"),
    /** Applies the resources from which the Strimzi operator creates and changes topics. */
    TOPICS("apply topics", "added partitions can't be removed again"),
    /**
     * Raises the feature versions of a KRaft cluster, once all nodes run the new version of Kafka.
     */
    FINALIZE("finalize", "restarts none; a downgrade is not possible afterwards"),
    /**
     * Removes TLS, authentication and permissions from a secured cluster, in several rolling
     * restarts.
     */
    UNSECURE("remove security", "everybody who reaches the brokers can read and change everything"),
    /** Makes the objects of another tool those of the cluster. */
    ADOPT("adopt", "pods keep running; no claim is deleted"),
    /** Applies the routes of exposures, and waits until their controller has accepted them. */
    ROUTES("apply routes", "does not affect pods; a changed host name or gateway applies at once"),
    /** Applies NetworkPolicies, and deletes them if the specification has none. */
    NETWORK_POLICIES(
        "apply NetworkPolicies",
        "admits new connections at once, and denies others when the deployment ends"),
    /** Keeps namespaces that were created for a deleted cluster, since others use them. */
    KEEP_NAMESPACES("keep namespaces", "they contain claims, workloads or clusters of others"),
    /** Changes the labels and annotations of the cluster on existing pods and claims. */
    LABELS("update labels and annotations", "restarts none"),
    /** Replaces the volumes of nodes by those of another class or size. */
    MOVE_VOLUMES(
        "replace the volumes of", "one node at a time; each copies its data from the others"),
    /** Deletes topics, and removes them from the stored specification. */
    DELETE_TOPICS("delete topics", "their records are lost"),
    /** Elects replicas that aren't in sync as the leaders of offline partitions. */
    ELECT("elect leaders", "records that the new leaders lack are lost");

    private final String does;
    private final String risk;

    Kind(String does, String risk) {
      this.does = does;
      this.risk = risk;
    }

    /** Returns the effect of this kind of step on a running cluster. */
    public String risk() {
      return risk;
    }
  }
}
