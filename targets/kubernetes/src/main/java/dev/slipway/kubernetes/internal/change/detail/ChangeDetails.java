package dev.slipway.kubernetes.internal.change.detail;

import java.util.List;

/**
 * The subject and the causes of a change, of which the public record has only the texts.
 *
 * @param isEssential whether the change is printed with all its causes and whole values
 */
public record ChangeDetails(ChangeSubject subject, List<Cause> causes, boolean isEssential) {
  /** Checks whether one of the causes is a statement with this reason. */
  public boolean has(ChangeReason reason) {
    return causes.stream()
        .anyMatch(cause -> cause instanceof Statement statement && statement.reason() == reason);
  }
}
