package dev.slipway.core.internal.text;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The subject of a probe of one broker at one listener. A {@code ProbeResult} has its subject only
 * as a string, also in stored JSON, so this type both writes and reads that string.
 *
 * @param listener the listener's name in Kafka
 */
public record BrokerSubject(String listener, int broker) {
  private static final String SEPARATOR = " of broker ";
  private static final Pattern FORMAT =
      Pattern.compile("(.+)" + Pattern.quote(SEPARATOR) + "(\\d{1,10})");

  /** Reads the subject of a probe; empty if the probe has another kind of subject. */
  public static Optional<BrokerSubject> parse(String subject) {
    Matcher parts = FORMAT.matcher(subject);
    return parts.matches() && Long.parseLong(parts.group(2)) <= Integer.MAX_VALUE
        ? Optional.of(new BrokerSubject(parts.group(1), Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return listener + SEPARATOR + broker;
  }
}
