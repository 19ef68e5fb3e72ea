package dev.slipway.kubernetes.internal.change.detail;

import java.util.List;

/**
 * The two parts of the description of a risk.
 *
 * @param consequence what may happen
 * @param parts all topics, settings or objects that it concerns; may be empty
 */
public record RiskDetails(String consequence, List<String> parts) {
  /** Returns the description on one line. */
  public String text() {
    return parts.isEmpty() ? consequence : consequence + ": " + String.join(", ", parts);
  }
}
