package dev.slipway.kubernetes.internal.call.changeset;

import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.change.detail.DetailedList;
import java.util.List;

/**
 * The changes of one step.
 *
 * @param subject the end of the step's title, such as {@code brokers}
 */
public record ChangeStep(Step.Kind kind, String subject, List<ChangeItem> changes) {
  public ChangeStep {
    changes = List.copyOf(changes);
  }

  /** Returns the action and its subject, such as {@code restart brokers}. */
  public String title() {
    return new Step(kind, subject, List.of()).title();
  }

  Step toStep() {
    return new Step(
        kind, subject, DetailedList.of(changes, ChangeItem::toChange, ChangeItem::details));
  }
}
