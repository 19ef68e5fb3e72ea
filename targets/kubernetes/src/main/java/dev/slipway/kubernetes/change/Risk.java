package dev.slipway.kubernetes.change;

/**
 * A consequence of a change that somebody should approve.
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
    /** A change during or after which clients with their present settings fail. */
    INTERRUPTS_CLIENTS("interrupts clients"),
    /** A change that removes encryption, authentication or a restriction. */
    WEAKENS_SECURITY("weakens security"),
    /** A change that removes what a patch of an earlier deployment has set. */
    UNDOES_PATCH("undoes a patch");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }
}
