package dev.slipway.kubernetes.internal.call.write;

import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.internal.call.state.UnappliedChange;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Decides what a call does with the changes by hand whose undoing would delete records or remove a
 * denial. They stay, unless the specification changes that value or the caller has named them.
 * Comparisons leave out what stays, and the {@link WriteAdmission} refuses to undo it. Immutable.
 */
public final class HandChanges {
  /** The decisions of a call that has asked for no value. */
  static final HandChanges UNREQUESTED =
      new HandChanges(RequestedValues.NONE, UndoneChanges.NONE, kept -> {});

  private final RequestedValues requested;
  private final UndoneChanges named;
  private final Consumer<Kept> listener;
  private final List<Delta> listed;
  private final Predicate<AclPlan> isRestored;

  /**
   * A change by hand that stays.
   *
   * @param change the change that would undo it
   */
  public record Kept(Delta change, Problem warning) {}

  /**
   * Creates the decisions of a call.
   *
   * @param listener receives each change that is found to stay
   */
  public HandChanges(RequestedValues requested, UndoneChanges named, Consumer<Kept> listener) {
    this(requested, named, listener, List.of(), acl -> false);
  }

  private HandChanges(
      RequestedValues requested,
      UndoneChanges named,
      Consumer<Kept> listener,
      List<Delta> listed,
      Predicate<AclPlan> isRestored) {
    this.requested = requested;
    this.named = named;
    this.listener = listener;
    this.listed = listed;
    this.isRestored = isRestored;
  }

  public RequestedValues requested() {
    return requested;
  }

  public UndoneChanges named() {
    return named;
  }

  /**
   * Returns a copy with the result of the comparison that the caller has accepted.
   *
   * @param deletingRecords its changes that delete records
   * @param isComplete whether it has read the topics, settings and users. Otherwise nobody has seen
   *     the changes by hand, and the named ones stay too.
   */
  public HandChanges withListed(List<Delta> deletingRecords, boolean isComplete) {
    return new HandChanges(
        requested, isComplete ? named : UndoneChanges.NONE, listener, deletingRecords, isRestored);
  }

  /** Returns a copy that knows the ACLs that a finished change has created. */
  public HandChanges withFinishedAcls(Predicate<AclPlan> acls) {
    return new HandChanges(requested, named, listener, listed, acls);
  }

  /** Checks whether a change restores an ACL that was removed by hand. */
  boolean restores(Delta change) {
    return change.after().isPresent()
        && change.subject() instanceof Subject.Acl entry
        && isRestored.test(entry.acl());
  }

  /**
   * Returns the requested changes that the next call continues.
   *
   * @param made the changes that Kafka has got already
   */
  Set<UnappliedChange> unapplied(Collection<Delta> made) {
    return requested.unapplied(listed, made);
  }

  /**
   * Checks whether a value of the cluster stays in place of the specified one, and reports it if
   * so.
   *
   * @param effective the effective values before and after the change
   * @param isDeletion whether the change deletes the setting
   */
  public boolean keeps(Delta effective, boolean isDeletion) {
    String present = effective.before().orElseThrow();
    if (!Retentions.deletesRecords(effective)
        || permitsLoss(
            isDeletion
                ? Delta.of(effective.subject(), effective.path(), present, null)
                : effective)) {
      return false;
    }
    boolean isOfTopic = effective.subject() instanceof Subject.Topic;
    return report(
        effective,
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
            : "add the present value to the specification. If these records may be deleted, use "
                + option(effective.subject())
                + " instead");
  }

  /** Checks whether an ACL stays although the specification lacks it, and reports it if so. */
  public boolean keeps(AclPlan acl) {
    return acl.isDenied()
        && !permitsRemoval(acl)
        && report(
            Delta.ofAcls(Set.of(acl), Set.of()).get(0),
            "security.users[" + PrintableText.escaped(acl.user()) + "].acls",
            acl.user(),
            "User:"
                + PrintableText.escaped(acl.user())
                + " has DENY ACLs that no specification has.",
            acl.user().equals("*")
                ? "add them to the specification. Only if all users may have that access, delete them with kafka-acls.sh"
                : "leave them as long as the user has a valid certificate or an open connection. Only to end the lock-out, delete them with kafka-acls.sh, or use "
                    + option(new Subject.Acl(acl)));
  }

  /** Returns the call of the target that undoes the manual changes of a part of Kafka. */
  public static String option(Subject subject) {
    return Operation.UNDO_MANUAL_CHANGES.naming(
        List.of(PrintableText.escaped(UndoneChanges.nameOf(subject))));
  }

  private boolean report(Delta change, String place, String value, String finding, String fix) {
    listener.accept(
        new Kept(
            change,
            new Problem(
                ProblemCode.PART_SKIPPED,
                Severity.WARNING,
                place,
                value,
                finding + " This call leaves that as it is.",
                fix)));
    return true;
  }

  /** Checks an effect that deletes records. */
  public boolean permitsLoss(Delta change) {
    return named.covers(change.subject()) || requested.has(change);
  }

  /** Checks the removal of a DENY ACL. */
  boolean permitsRemoval(AclPlan denial) {
    return named.users().contains(denial.user()) || requested.removes(denial);
  }
}
