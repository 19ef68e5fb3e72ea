package dev.slipway.core.problem;

import dev.slipway.core.internal.text.Finding;

/**
 * A problem in a specification: an error or a warning.
 *
 * @param code the kind of problem
 * @param severity whether the problem prevents a plan
 * @param place the path of the attribute in the specification, such as {@code
 *     kafka.settings[log.dirs]}
 * @param value the rejected value; a secret is masked
 * @param expectation the expected value; if no value is expected, sentences that describe the
 *     problem, which end with a period
 * @param fix the suggested change
 */
public record Problem(
    ProblemCode code,
    Severity severity,
    String place,
    String value,
    String expectation,
    String fix) {

  /**
   * Returns {@code [PLAN-004] place: value (expected: …)} or {@code [PLAN-004] place: Sentences.},
   * with the fix on a separate line.
   */
  @Override
  public String toString() {
    return Finding.ofRecord(code.id(), severity == Severity.WARNING, place, value, expectation, fix)
        .toString();
  }
}
