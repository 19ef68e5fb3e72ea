package dev.slipway.kubernetes.internal.call.changeset;

import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeDetails;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.Essentials;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.stream.Stream;

/**
 * The change of one subject.
 *
 * @param causes the values that differ, or other reasons
 */
public record ChangeItem(Action action, ChangeSubject subject, List<Cause> causes) {
  private static final int MAX_FIELDS = 12;

  public ChangeItem {
    causes = List.copyOf(causes);
  }

  public static ChangeItem of(Action action, ChangeSubject subject, Cause... causes) {
    return new ChangeItem(action, subject, List.of(causes));
  }

  public static ChangeItem of(Action action, HasMetadata object, Cause... causes) {
    return of(action, ChangeSubject.of(object), causes);
  }

  /**
   * Returns this change as a refused one. A consequence follows the present causes, and any other
   * reason of the refusal replaces them.
   */
  public ChangeItem refused(ChangeItem refusal) {
    return refusal.causes.stream().allMatch(Cause::isConsequence)
        ? new ChangeItem(
            Action.REFUSE,
            subject,
            Stream.concat(causes.stream(), refusal.causes.stream()).toList())
        : refusal;
  }

  /**
   * Returns the public record. Of a Kubernetes object, it names the first and the essential fields.
   */
  public Change toChange() {
    return new Change(
        action,
        subject.text(),
        details().isEssential()
            ? Cause.fullText(causes)
            : Cause.text(causes, subject.resource().isPresent() ? MAX_FIELDS : causes.size()));
  }

  ChangeDetails details() {
    return new ChangeDetails(
        subject,
        causes,
        Essentials.includeAllOf(subject, action == Action.REMOVE || action == Action.REFUSE));
  }

  @Override
  public String toString() {
    return toChange().toString();
  }
}
