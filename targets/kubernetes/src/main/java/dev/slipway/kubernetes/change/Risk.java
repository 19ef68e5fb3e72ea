package dev.slipway.kubernetes.change;

/**
 * A consequence of a change that somebody should approve.
 *
 * <p>A risk depends on the direction of a change. A setting that is added or removed is compared
 * with the value that applies without it: that of the brokers, or else Kafka's default. So removing
 * a topic's retention of one hour has no risk if the brokers keep records for a week. A removed ACL
 * has no risk if a remaining one covers it. If a value can't be known, such as a reference to an
 * environment variable, the risk is reported.
 *
 * <p>Settings are compared as Kafka parses them: {@code compact, delete} equals {@code
 * delete,compact}, and {@code 0.10} equals {@code 1e-1}. The case of a string matters, and the
 * settings of plug-ins are compared as text. Another spelling has no risk, but it changes the
 * brokers' files, and can therefore restart them.
 *
 * @param kind the kind of consequence
 * @param description the part of the change that has it
 */
public record Risk(Kind kind, String description) {
  @Override
  public String toString() {
    return kind.words + ": " + description;
  }

  /** The kinds of consequences. */
  public enum Kind {
    /** A change that no later deployment can undo, such as more partitions. */
    IRREVERSIBLE("irreversible"),
    /**
     * A change that deletes records or metadata, at once or by retention, or after which a failure
     * can lose more of them.
     */
    DELETES_DATA("deletes data"),
    /**
     * A change during or after which clients with their present settings fail.
     *
     * <p>Examples are other addresses, a removed permission, another password or CA, narrower
     * NetworkPolicies or source ranges, the restart of the only broker, and restarts while a topic
     * has no more replicas than its {@code min.insync.replicas}.
     */
    INTERRUPTS_CLIENTS("interrupts clients"),
    /**
     * A change that removes encryption, authentication or a restriction.
     *
     * <p>Examples are a removed mesh, removed NetworkPolicies, wider source ranges, a weaker {@code
     * ssl.client.auth}, and an open external listener.
     */
    WEAKENS_SECURITY("weakens security"),
    /** A change that removes what a patch of an earlier deployment has set. */
    UNDOES_PATCH("undoes a patch");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }
}
