package dev.slipway.strimzi.internal.rendering;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the parts of a specification that Strimzi can't run. */
final class Refusals {
  static final String LEAVE_OUT = "leave this option out, or use KubernetesTarget";

  private final List<Problem> problems = new ArrayList<>();

  void add(String place, Object value, String expectation, String fix) {
    problems.add(
        new Problem(
            ProblemCode.TARGET_CANNOT,
            Severity.ERROR,
            place,
            PrintableText.of(value.toString()),
            expectation,
            fix));
  }

  /** Refuses an option if it has another value than its default. */
  void requireDefault(String place, Object value, Object byDefault, String reason) {
    if (!value.equals(byDefault)) {
      add(place, value, "This option isn't supported, since " + reason + ".", LEAVE_OUT);
    }
  }

  /** Refuses an option if it is specified. */
  void requireAbsent(String place, Optional<?> value, String reason) {
    value.ifPresent(specified ->
        add(place, specified, "This option isn't supported, since " + reason + ".", LEAVE_OUT));
  }

  List<Problem> problems() {
    return problems;
  }
}
