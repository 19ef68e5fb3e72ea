package dev.slipway.core.planning.internal.input;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the problems of a specification, so that all are reported at once. */
public final class ProblemList {
  private static final String SETTINGS = "settings[";

  private final Set<Problem> problems = new LinkedHashSet<>();

  public void error(ProblemCode code, String place, Object value, String expectation, String fix) {
    add(Severity.ERROR, code, place, value, expectation, fix);
  }

  public void warning(
      ProblemCode code, String place, Object value, String expectation, String fix) {
    add(Severity.WARNING, code, place, value, expectation, fix);
  }

  public void add(Problem problem) {
    problems.add(problem);
  }

  public void add(
      Severity severity,
      ProblemCode code,
      String place,
      Object value,
      String expectation,
      String fix) {
    problems.add(
        new Problem(
            code,
            severity,
            PrintableText.escaped(place),
            quoted(printable(place, value.toString())),
            expectation,
            fix));
  }

  // Only names of settings indicate secrets; names of topics and listeners don't.
  private static String printable(String place, String value) {
    int settings = place.lastIndexOf(SETTINGS);
    return settings < 0
        ? PrintableText.of(value)
        : PrintableText.ofSetting(
            place.substring(settings + SETTINGS.length(), place.lastIndexOf(']')), value);
  }

  // Without quotes, leading and trailing blanks would be invisible in the message.
  private static String quoted(String value) {
    return value.isBlank() || !value.equals(value.strip()) ? "'" + value + "'" : value;
  }

  /** Returns all problems, errors first, otherwise in the order in which they were found. */
  public List<Problem> sorted() {
    List<Problem> sorted = new ArrayList<>(problems);
    sorted.sort(Comparator.comparing(Problem::severity));
    return sorted;
  }

  public void throwIfErrors(String cluster, String target) {
    if (problems.stream().anyMatch(problem -> problem.severity() == Severity.ERROR)) {
      throw new InvalidPlanException(cluster, target, sorted());
    }
  }
}
