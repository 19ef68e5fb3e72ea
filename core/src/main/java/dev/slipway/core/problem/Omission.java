package dev.slipway.core.problem;

import java.util.Locale;

/**
 * A part of a cluster or of its files that the specification of a reader lacks, or has in another
 * form.
 *
 * @param impact the worst effect on a cluster that is deployed from the specification
 * @param text one line with the place and the reason
 */
public record Omission(Impact impact, String text) {
  /** The effect of an omission, from the worst to the least. */
  public enum Impact {
    /** Records can be lost, deleted earlier, or not fit on the volumes. */
    DATA,
    /** Clients can be locked out, or get access that the original denies. */
    ACCESS,
    /** The cluster can't be deployed, tolerates fewer failures, or has less capacity. */
    AVAILABILITY,
    /** Any other difference, such as one of names, logs or metrics. */
    OTHER
  }

  /** Returns the text, after an impact other than {@code OTHER}, as in {@code [data] …}. */
  @Override
  public String toString() {
    return impact == Impact.OTHER
        ? text
        : "[" + impact.name().toLowerCase(Locale.ROOT) + "] " + text;
  }
}
