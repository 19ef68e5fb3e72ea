package dev.slipway.kubernetes.internal.call.state;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An option in which the last stage of a deployment differs from an earlier stage.
 *
 * @param stage the {@linkplain ClusterState#digest() digest} of the earlier stage
 * @param value the value in the last stage; empty if that stage lacks the option
 */
public record StageDifference(String stage, String option, String value) {
  private static final Pattern WORD = Pattern.compile("([^:]*):([^=]*)=(.*)");

  /** Reads a {@link #word()}; empty if it has another form. */
  static Optional<StageDifference> of(String word) {
    return Optional.of(WORD.matcher(word))
        .filter(Matcher::matches)
        .map(parts -> new StageDifference(parts.group(1), parts.group(2), parts.group(3)));
  }

  /** Returns a word such as {@code DIGEST:servers=5}. */
  String word() {
    return stage + ":" + option + "=" + value;
  }
}
