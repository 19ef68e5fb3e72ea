package dev.slipway.core.internal.text;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.regex.Pattern;

/** Converts the subjects that openssl prints without options, whose attributes are reversed. */
public final class PrintedSubject {
  private static final Pattern LABEL = Pattern.compile("^\\s*subject=\\s*");
  private static final Pattern WITH_BLANKS = Pattern.compile("[\\w.]+ = .*");
  private static final Pattern ATTRIBUTE = Pattern.compile("(?:\\\\.|[^,\\\\])++");

  private PrintedSubject() {}

  /** Returns the subject in the form of RFC 2253; empty if the text has none of openssl's forms. */
  public static Optional<String> rightSpelling(String text) {
    String printed = LABEL.matcher(text).replaceFirst("");
    if (printed.startsWith("/")) {
      return reversed(printed.substring(1).replace(",", "\\,").replaceAll("/(?=[\\w.]+=)", ","));
    }
    return WITH_BLANKS.matcher(printed).matches()
        ? reversed(printed)
            .filter(name -> !Optional.of(name).equals(Principals.distinguishedName(text)))
        : Optional.empty();
  }

  private static Optional<String> reversed(String text) {
    return Principals.distinguishedName(text)
        .map(name -> {
          Deque<String> attributes = new ArrayDeque<>();
          ATTRIBUTE.matcher(name).results().forEach(one -> attributes.push(one.group()));
          return String.join(",", attributes);
        });
  }
}
