package dev.slipway.core.internal.text;

/**
 * A value that is not as expected, with its place and its fix. Problems of plans, of meshes and of
 * changes are all printed by this type.
 *
 * @param code the code in the manual, such as {@code PLAN-004}; empty if the failure has the code
 * @param description {@code place: value (expected: …)}, or {@code place: Sentences.}
 */
public record Finding(String code, boolean isWarning, String description, String fix) {
  /**
   * Creates an error with an expected value.
   *
   * @param value the value; empty if the place has it
   */
  public static Finding of(String place, String value, String expected, String fix) {
    return new Finding(
        "", false, expecting(value.isEmpty() ? place : place + ": " + value, expected), fix);
  }

  /** Creates an error that sentences describe. */
  public static Finding of(String place, String sentences, String fix) {
    return new Finding("", false, place + ": " + sentences, fix);
  }

  /**
   * Creates a finding from the components of a public record, such as {@code Problem}.
   *
   * @param expectation an expected value or sentences, as {@link Expectations} defines them
   */
  public static Finding ofRecord(
      String code, boolean isWarning, String place, String value, String expectation, String fix) {
    String found = value.isEmpty() && code.isEmpty() ? place : place + ": " + value;
    return new Finding(
        code,
        isWarning,
        Expectations.isDescription(expectation)
            ? place + ": " + expectation
            : expecting(found, expectation),
        fix);
  }

  private static String expecting(String found, String expected) {
    return found + " (expected: " + expected + ")";
  }

  /** Returns the code and the description, with the fix on a separate line. */
  @Override
  public String toString() {
    return (code.isEmpty() ? "" : "[" + code + "] ")
        + (isWarning ? "warning: " : "")
        + description
        + "\n      fix: "
        + fix;
  }
}
