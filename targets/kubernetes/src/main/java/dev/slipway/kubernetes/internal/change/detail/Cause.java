package dev.slipway.kubernetes.internal.change.detail;

import java.util.ArrayList;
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

  /** Returns the text in which no value is cut. */
  default String full() {
    return toString();
  }

  /** Returns the text of all causes with whole values, followed by the consequences. */
  static String fullText(List<Cause> causes) {
    return causes.stream()
            .filter(cause -> !cause.isConsequence())
            .map(Cause::full)
            .collect(Collectors.joining(", "))
        + consequences(causes);
  }

  /** Returns the text of the first causes and the essential ones, followed by the consequences. */
  static String text(List<Cause> causes, int maxCauses) {
    List<Cause> reasons = causes.stream().filter(cause -> !cause.isConsequence()).toList();
    List<Cause> named = new ArrayList<>();
    for (int i = 0; i < reasons.size(); i++) {
      if (i < maxCauses || Essentials.include(reasons.get(i))) {
        named.add(reasons.get(i));
      }
    }
    int omitted = reasons.size() - named.size();
    return named.stream().map(Cause::toString).collect(Collectors.joining(", "))
        + (omitted > 0 ? " and " + omitted + " more" : "")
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
