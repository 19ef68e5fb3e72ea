package dev.slipway.kubernetes.internal.change.risk;

import dev.slipway.kubernetes.change.Risk;

/** The consequences that a change can have. */
public enum RiskCode {
  ADDED_PARTITIONS(
      Risk.Kind.IRREVERSIBLE, "partitions can't be removed again, and keys go to other partitions"),
  DELETED_RECORDS(Risk.Kind.DELETES_DATA, "Kafka may delete records that it keeps now"),
  LOWER_DURABILITY(Risk.Kind.DELETES_DATA, "records are more likely to be lost when a node fails"),
  OTHER_DATA_LOCATION(
      Risk.Kind.DELETES_DATA, "the nodes use another location, and no longer find their data"),
  LOST_METRICS(Risk.Kind.DELETES_DATA, "Prometheus may lose metrics"),
  REFUSED_REQUESTS(Risk.Kind.INTERRUPTS_CLIENTS, "Kafka may refuse requests that it accepts now"),
  OTHER_CREDENTIALS(Risk.Kind.INTERRUPTS_CLIENTS, "clients may need other credentials"),
  OTHER_ADDRESSES(Risk.Kind.INTERRUPTS_CLIENTS, "clients may need other addresses, or be denied"),
  ADDED_DENY_ACLS(Risk.Kind.INTERRUPTS_CLIENTS, "DENY ACLs are added"),
  REMOVED_PERMISSIONS(Risk.Kind.INTERRUPTS_CLIENTS, "permissions are removed"),
  WIDER_ACCESS(Risk.Kind.WEAKENS_SECURITY, "more clients may get access"),
  REUSED_NAME(
      Risk.Kind.WEAKENS_SECURITY,
      "the certificate of a removed user with this name may still be valid"),
  REMOVED_DENY_ACLS(Risk.Kind.WEAKENS_SECURITY, "DENY ACLs are removed"),
  RESTORED_ACLS(Risk.Kind.WEAKENS_SECURITY, "ACLs that were removed by hand are restored"),
  ADDED_WIDE_ACLS(
      Risk.Kind.WEAKENS_SECURITY, "ACLs with a wildcard or for the whole cluster are added"),
  WIDENED_ACLS(
      Risk.Kind.WEAKENS_SECURITY,
      "ALLOW ACLs for a name with a literal * become ACLs for a prefix"),
  FINALIZED_UPGRADE(
      Risk.Kind.IRREVERSIBLE,
      "the upgrade is finalized, so the former version of Kafka can't run again",
      false),
  FINALIZED_BY_OPERATOR(Risk.Kind.IRREVERSIBLE, "the operator finalizes the upgrade to %s", false),
  FINALIZED_MIGRATION(
      Risk.Kind.IRREVERSIBLE,
      "the migration to KRaft is finalized, so a rollback to ZooKeeper is no longer possible",
      false),
  EXPANDED_VOLUMES(Risk.Kind.IRREVERSIBLE, "volumes shrink again only by a move to new ones"),
  DELETED_NAMESPACES(Risk.Kind.IRREVERSIBLE, "namespaces are deleted with all objects in them"),
  DELETED_VOLUMES(Risk.Kind.DELETES_DATA, "volumes are deleted"),
  REPLACED_VOLUMES(
      Risk.Kind.DELETES_DATA,
      "volumes are deleted, and the data has one copy fewer while a node moves"),
  DELETED_CONTROLLER_VOLUMES(
      Risk.Kind.DELETES_DATA,
      "the volumes of the controllers are deleted, if ZooKeeper has their metadata",
      false),
  RECORDS_LOST_BY_RESTART(
      Risk.Kind.DELETES_DATA,
      "the only broker restarts and has no volume, so all records are lost",
      false),
  RECORDS_LOST_BY_STOP(
      Risk.Kind.DELETES_DATA, "the brokers have no volumes, so all records are lost", false),
  METADATA_LOST_BY_STOP(
      Risk.Kind.DELETES_DATA,
      "the nodes with the metadata have no volumes, so all topics are lost",
      false),
  DELETED_TOPICS(Risk.Kind.DELETES_DATA, "topics are deleted with their records"),
  UNCLEAN_ELECTION(
      Risk.Kind.DELETES_DATA,
      "records that the elected replicas lack are lost, even if a lost volume returns"),
  DELETED_CA(
      Risk.Kind.IRREVERSIBLE,
      "the CA is deleted, so the clients of a later cluster need new credentials"),
  LOST_METADATA(
      Risk.Kind.DELETES_DATA,
      "the only %s restarts and has no volume, so all topics are lost",
      false),
  MISSING_TOPICS(
      Risk.Kind.INTERRUPTS_CLIENTS,
      "the only %s restarts and has no volume, so all topics are lost",
      false),
  NEW_CA(
      Risk.Kind.INTERRUPTS_CLIENTS,
      "the CA is lost, so clients need the certificates of a new CA",
      false),
  ONLY_BROKER_RESTARTS(Risk.Kind.INTERRUPTS_CLIENTS, "the only broker restarts", false),
  STOPPED_BROKERS(Risk.Kind.INTERRUPTS_CLIENTS, "all brokers stop", false),
  INTERRUPTED_TOPICS(
      Risk.Kind.INTERRUPTS_CLIENTS,
      "topics refuse records with acks=all while a broker restarts",
      false),
  OFFLINE_TOPICS(
      Risk.Kind.INTERRUPTS_CLIENTS,
      "topics with one replica are offline while their broker restarts",
      false),
  OFFLINE_OFFSETS(
      Risk.Kind.INTERRUPTS_CLIENTS,
      "__consumer_offsets has one replica, so consumer groups wait while their coordinator restarts",
      false),
  REMOVED_LISTENER(Risk.Kind.INTERRUPTS_CLIENTS, "listener %s is removed", false),
  OTHER_PROTOCOL(Risk.Kind.INTERRUPTS_CLIENTS, "listener %s gets another protocol", false),
  MOVED_LISTENER(Risk.Kind.INTERRUPTS_CLIENTS, "listener %s may get other addresses", false),
  CREDENTIALS_REQUIRED(
      Risk.Kind.INTERRUPTS_CLIENTS,
      "clients may need other credentials, since security is added",
      false),
  CREDENTIALS_REMOVED(
      Risk.Kind.INTERRUPTS_CLIENTS,
      "clients may need other credentials, since the security is left out",
      false),
  JOINED_MESH(Risk.Kind.INTERRUPTS_CLIENTS, "the mesh denies clients that aren't allowed", false),
  REMOVED_CLIENTS(Risk.Kind.INTERRUPTS_CLIENTS, "ServiceAccounts are no longer allowed", false),
  ADDED_NETWORK_POLICIES(
      Risk.Kind.INTERRUPTS_CLIENTS, "NetworkPolicies deny clients that aren't allowed", false),
  RESTRICTED_PORT(
      Risk.Kind.INTERRUPTS_CLIENTS, "NetworkPolicies admit only these pods to %s", false),
  DENIED_PODS(
      Risk.Kind.INTERRUPTS_CLIENTS,
      "NetworkPolicies no longer admit all of these pods to %s",
      false),
  REMOVED_AUTHENTICATION(Risk.Kind.WEAKENS_SECURITY, "listener %s loses authentication", false),
  REMOVED_ENCRYPTION(Risk.Kind.WEAKENS_SECURITY, "listener %s loses encryption", false),
  OPEN_LISTENER(
      Risk.Kind.WEAKENS_SECURITY,
      "listener %s is opened to the outside without authentication",
      false),
  OPEN_EXTERNAL_NODES(
      Risk.Kind.WEAKENS_SECURITY,
      "%s needs no credentials, and is open on Kubernetes nodes with external addresses",
      false),
  OPEN_POD_LISTENER(
      Risk.Kind.WEAKENS_SECURITY, "listener %s admits pods without authentication", false),
  REMOVED_SECURITY(
      Risk.Kind.WEAKENS_SECURITY,
      "the security is left out: TLS, authentication and all permissions are removed",
      false),
  LEFT_MESH(Risk.Kind.WEAKENS_SECURITY, "the cluster leaves its mesh", false),
  REMOVED_NETWORK_POLICIES(
      Risk.Kind.WEAKENS_SECURITY, "the NetworkPolicies are left out: every pod can connect", false),
  UNRESTRICTED_LISTENER(
      Risk.Kind.WEAKENS_SECURITY, "NetworkPolicies admit every pod to listener %s", false),
  UNDONE_PATCH(Risk.Kind.UNDOES_PATCH, "%s", false);

  private final Risk.Kind kind;
  private final String consequence;
  private final boolean listsCauses;

  RiskCode(Risk.Kind kind, String consequence) {
    this(kind, consequence, true);
  }

  RiskCode(Risk.Kind kind, String consequence, boolean listsCauses) {
    this.kind = kind;
    this.consequence = consequence;
    this.listsCauses = listsCauses;
  }

  public Risk.Kind kind() {
    return kind;
  }

  /** Checks whether the text of a risk lists the changes that cause it. */
  public boolean listsCauses() {
    return listsCauses;
  }

  /** Returns the consequence as it is printed, with {@code %s} for each name in it. */
  public String consequence() {
    return consequence;
  }
}
