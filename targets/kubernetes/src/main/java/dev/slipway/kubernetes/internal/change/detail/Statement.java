package dev.slipway.kubernetes.internal.change.detail;

import java.util.List;

/**
 * A reason that isn't a pair of values.
 *
 * @param arguments the names and numbers in the reason's text
 */
public record Statement(ChangeReason reason, List<String> arguments) implements Cause {
  @Override
  public boolean isConsequence() {
    return reason.isConsequence();
  }

  @Override
  public String toString() {
    return reason.text(arguments);
  }
}
