package dev.slipway.kubernetes.internal.write;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.write.Retentions;
import dev.slipway.core.model.PrintableText;
import dev.slipway.core.plan.AclPlan;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Decides what one call does with the changes by hand whose undoing would delete records or remove
 * a denial. Comparisons leave out what it keeps, and the {@link WriteAdmission} refuses to undo
 * that.
 */
public final class HandChanges {

  private final RequestedValues requested;
  private final Consumer<Problem> warnings;
  private final Set<Delta> made = ConcurrentHashMap.newKeySet();
  private volatile Mode mode;
  private volatile List<Delta> listed = List.of();

  /** The ways in which calls treat these changes. */
  public enum Mode {
    /** They stay, with a warning. */
    KEEP,
    /** They are listed, with the warning that only an approval undoes them. */
    LIST,
    /** They are undone, as far as an approval lists them. */
    UNDO
  }

  public HandChanges(RequestedValues requested, Mode mode, Consumer<Problem> warnings) {
    this.requested = requested;
    this.mode = mode;
    this.warnings = warnings;
  }

  /** Returns the decisions of a call that has asked for no value. */
  static HandChanges unrequested() {
    return new HandChanges(RequestedValues.NONE, Mode.KEEP, warning -> {});
  }

  public RequestedValues requested() {
    return requested;
  }

  /**
   * Sets the result of the comparison that the caller has accepted.
   *
   * @param deletingRecords its changes that delete records
   * @param isComplete whether it has read the topics, settings and users. Otherwise nobody has seen
   *     the changes by hand, and they stay.
   */
  public void setListed(List<Delta> deletingRecords, boolean isComplete) {
    listed = deletingRecords;
    if (!isComplete) {
      mode = Mode.KEEP;
    }
  }

  /** Returns the words from which the next call continues the requested changes. */
  public Set<String> words() {
    return requested.words(listed, made);
  }

  /**
   * Checks whether a value of the cluster stays in place of the specified one, and warns if so.
   *
   * @param effective the effective values before and after the change
   * @param isDeletion whether the change deletes the setting
   */
  public boolean keeps(Delta effective, boolean isDeletion) {
    String present = effective.before().orElseThrow();
    if (mode == Mode.UNDO
        || !Retentions.deletesRecords(effective)
        || requested.has(
            isDeletion
                ? Delta.of(effective.subject(), effective.path(), present, null)
                : effective)) {
      return false;
    }
    boolean isOfTopic = effective.subject() instanceof Subject.Topic;
    return warn(
        "kafka"
            + (isOfTopic ? ".topics[" + effective.subject().name() + "]" : "")
            + ".settings["
            + effective.path()
            + "]",
        present,
        "%s %s=%s, and the specification's %s would delete records."
                .formatted(
                    isOfTopic ? "The topic has" : "The brokers have",
                    effective.path(),
                    PrintableText.of(present),
                    PrintableText.of(effective.after().orElseThrow()))
            + (Retentions.deletesRecords(
                    Delta.of(
                        effective.subject(),
                        effective.path(),
                        effective.after().orElseThrow(),
                        present))
                ? " The present value deletes other records."
                : ""),
        isDeletion
            ? "add the present value to the specification. If these records may be deleted, delete the setting with kafka-configs.sh instead"
            : "add the present value to the specification. If these records may be deleted, review diff(...) and call deployApproved(...) instead");
  }

  /** Checks whether an ACL stays although the specification lacks it, and warns if so. */
  public boolean keeps(AclPlan acl) {
    return acl.isDenied()
        && mode != Mode.UNDO
        && !requested.removes(acl)
        && warn(
            "security.users[" + PrintableText.escaped(acl.user()) + "].acls",
            acl.user(),
            "User:"
                + PrintableText.escaped(acl.user())
                + " has DENY ACLs that no specification has.",
            acl.user().equals("*")
                ? "add them to the specification. Only if all users may have that access, delete them with kafka-acls.sh"
                : "leave them as long as the user has a valid certificate or an open connection. Only to end the lock-out, delete them with kafka-acls.sh");
  }

  private boolean warn(String place, String value, String finding, String fix) {
    boolean keeps = mode == Mode.KEEP;
    warnings.accept(
        new Problem(
            ProblemCode.PART_SKIPPED,
            Severity.WARNING,
            place,
            value,
            finding
                + (keeps
                    ? " This call leaves that as it is."
                    : " Only deployApproved(...) undoes that; deploy(...) leaves it as it is."),
            fix));
    return keeps;
  }

  /** Checks an effect that deletes records. */
  public boolean permitsLoss(Delta change) {
    return mode == Mode.UNDO || requested.has(change);
  }

  /** Checks the removal of a DENY ACL. */
  boolean permitsRemoval(AclPlan denial) {
    return mode == Mode.UNDO || requested.removes(denial);
  }

  void noteMade(Delta change) {
    made.add(change);
  }
}
