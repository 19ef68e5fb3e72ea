package dev.slipway.kubernetes.change;

import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeDetails;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.DetailedList;
import dev.slipway.kubernetes.internal.change.detail.Essentials;
import java.util.List;
import java.util.stream.IntStream;

/** A change with the data from which its line is printed. */
record ChangeLine(Step.Kind step, Change change, ChangeDetails details) {
  /**
   * Returns the changes of a step. A step that a user has created or read from JSON has no details,
   * so all its texts are printed as they are.
   */
  static List<ChangeLine> of(Step step) {
    List<Change> changes = step.changes();
    List<ChangeDetails> details =
        DetailedList.details(changes, ChangeDetails.class)
            .orElseGet(() -> changes.stream().map(change -> verbatim(step, change)).toList());
    return IntStream.range(0, changes.size())
        .mapToObj(index -> new ChangeLine(step.kind(), changes.get(index), details.get(index)))
        .toList();
  }

  private static ChangeDetails verbatim(Step step, Change change) {
    return new ChangeDetails(
        new ChangeSubject.Named(step.kind().name(), change.object()),
        List.of(ChangeReason.DESCRIBED.of(change.why())),
        true);
  }

  /** Checks whether the line is printed however many similar ones there are. */
  boolean hasEssentials() {
    return details.isEssential() || causes().stream().anyMatch(Essentials::include);
  }

  Action action() {
    return change.action();
  }

  ChangeSubject subject() {
    return details.subject();
  }

  List<Cause> causes() {
    return details.causes();
  }
}
