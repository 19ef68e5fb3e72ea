package dev.slipway.kubernetes.internal.call.state;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A partition that has a temporary second replica.
 *
 * @param broker the id of the broker that had the only replica
 */
public record SecondCopy(String topic, int partition, int broker) {
  private static final Pattern WORD = Pattern.compile("([^/]+)/(\\d+)/(\\d+)");

  /** Reads a {@link #word()}; empty if it has another form. */
  static Optional<SecondCopy> of(String word) {
    Matcher parts = WORD.matcher(word);
    try {
      return parts.matches()
          ? Optional.of(
              new SecondCopy(
                  parts.group(1),
                  Integer.parseInt(parts.group(2)),
                  Integer.parseInt(parts.group(3))))
          : Optional.empty();
    } catch (NumberFormatException tooLarge) {
      return Optional.empty();
    }
  }

  /** Returns a word such as {@code audit/0/2}. */
  String word() {
    return topic + "/" + partition + "/" + broker;
  }
}
