package dev.slipway.kubernetes.internal.detail;

/**
 * The two parts of the description of a risk.
 *
 * @param consequence what may happen
 * @param parts the topics, settings or objects that it concerns; may be empty
 */
public record RiskDetails(String consequence, String parts) {
  /** Returns both parts, with a separator between them. */
  public String join(String separator) {
    return parts.isEmpty() ? consequence : consequence + separator + parts;
  }
}
