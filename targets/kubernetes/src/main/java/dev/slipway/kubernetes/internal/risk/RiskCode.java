package dev.slipway.kubernetes.internal.risk;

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
  REMOVED_DENY_ACLS(Risk.Kind.WEAKENS_SECURITY, "DENY ACLs are removed"),
  ADDED_WIDE_ACLS(
      Risk.Kind.WEAKENS_SECURITY, "ACLs with a wildcard or for the whole cluster are added");

  private final Risk.Kind kind;
  private final String consequence;

  RiskCode(Risk.Kind kind, String consequence) {
    this.kind = kind;
    this.consequence = consequence;
  }

  public Risk.Kind kind() {
    return kind;
  }

  /** Returns the consequence as it is printed. */
  public String consequence() {
    return consequence;
  }
}
