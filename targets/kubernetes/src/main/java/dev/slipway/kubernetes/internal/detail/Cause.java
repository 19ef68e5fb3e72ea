package dev.slipway.kubernetes.internal.detail;

import dev.slipway.core.internal.text.ShortList;
import java.util.List;
import java.util.stream.Collectors;

/** One reason of a change: a value that differs, or a statement with a code. */
public sealed interface Cause permits Statement, ValueChange {
  /** Checks whether this says what follows from a change. It is printed after the other causes. */
  default boolean isConsequence() {
    return false;
  }

  /** Returns the text for a line with many causes. */
  default String brief() {
    return toString();
  }

  /** Returns the text of the first causes, followed by the consequences. */
  static String text(List<Cause> causes, int maxCauses) {
    return ShortList.of(causes.stream().filter(cause -> !cause.isConsequence()).toList(), maxCauses)
        + consequences(causes);
  }

  /** Returns the consequences among some causes, each after a semicolon. */
  static String consequences(List<Cause> causes) {
    return causes.stream()
        .filter(Cause::isConsequence)
        .map(consequence -> "; " + consequence)
        .collect(Collectors.joining());
  }
}
