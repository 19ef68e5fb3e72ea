package dev.slipway.core.json;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProvisioningException;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Thrown for a text that isn't a valid specification in JSON or YAML, and for a specification that
 * can't be written as JSON.
 *
 * <p>The message has all {@linkplain #mistakes() mistakes} of a document. {@link #problems} returns
 * the problems of the rest of the document. The other methods describe the mistake that was found
 * first.
 */
public final class MalformedSpecException extends ProvisioningException {
  private static final long serialVersionUID = 1L;

  private final String place;
  private final String value;
  private final String expectation;

  /** The message without the place. */
  private final String description;

  private int line;
  private transient @Nullable List<MalformedSpecException> mistakes;
  private transient Remedy remedy = new Remedy.Removal();
  private transient @Nullable PartialDocument readable;

  MalformedSpecException(String place, String value, String expectation) {
    this(place, value, expectation, value + " (expected: " + expectation + ")");
  }

  private MalformedSpecException(
      String place, String value, String expectation, String description) {
    this(place + ": " + description, place, value, expectation, description);
  }

  private MalformedSpecException(
      String message, String place, String value, String expectation, String description) {
    super(message);
    this.place = place;
    this.value = value;
    this.expectation = expectation;
    this.description = description;
  }

  /** Returns a copy whose message has sentences and a fix in place of the expected value. */
  MalformedSpecException explained(String sentences, String fix) {
    return new MalformedSpecException(place, value, expectation, sentences + "\n      fix: " + fix);
  }

  /**
   * Returns one exception for several mistakes.
   *
   * @param first the mistake that was found first
   * @param isComplete whether the whole document was searched
   */
  static MalformedSpecException of(
      MalformedSpecException first, List<MalformedSpecException> mistakes, boolean isComplete) {
    if (mistakes.size() == 1) {
      return first;
    }
    String message =
        "The document has "
            + (isComplete ? "" : "at least ")
            + mistakes.size()
            + " mistakes:"
            + mistakes.stream()
                .map(mistake -> "\n  - " + mistake.getMessage())
                .collect(Collectors.joining());
    MalformedSpecException all = first.copy(message, first.place, first.line);
    all.mistakes = List.copyOf(mistakes);
    return all;
  }

  /** Returns a copy whose message begins with a line of the document. */
  MalformedSpecException inLine(int number) {
    return copy("line " + number + ", " + getMessage(), place, number);
  }

  /** Returns a copy for another place. */
  MalformedSpecException at(String other) {
    return copy(other + ": " + description, other, 0);
  }

  private MalformedSpecException copy(String message, String otherPlace, int otherLine) {
    MalformedSpecException copy =
        new MalformedSpecException(message, otherPlace, value, expectation, description);
    copy.line = otherLine;
    copy.initCause(getCause());
    return copy;
  }

  MalformedSpecException with(Remedy other) {
    remedy = other;
    return this;
  }

  void setReadable(PartialDocument document) {
    readable = document;
  }

  Remedy remedy() {
    return remedy;
  }

  /**
   * Returns all mistakes of the document in the order of their lines, at most 100. A mistake of the
   * syntax is the only one, since nothing behind it can be read.
   */
  public List<MalformedSpecException> mistakes() {
    return mistakes == null ? List.of(this) : mistakes;
  }

  /**
   * Checks the part of the document that could be read, and returns its errors and warnings with
   * their lines. Problems that depend on a value with a mistake are left out. The result is empty
   * if nothing could be read, as after a mistake of the syntax.
   *
   * <p>The check gets an incomplete specification, which every target refuses to deploy.
   *
   * @param check finds the problems of a specification, such as {@code
   *     KubernetesResources::problems}; it may throw them as an {@link
   *     dev.slipway.core.problem.InvalidPlanException}
   */
  public List<Problem> problems(Function<ClusterSpec, List<Problem>> check) {
    return readable == null ? List.of() : readable.problems(check);
  }

  /**
   * Returns the line of the {@link #place()}. It is empty if the place has the line itself, or the
   * document has only one line.
   */
  public OptionalInt line() {
    return line == 0 ? OptionalInt.empty() : OptionalInt.of(line);
  }

  /**
   * Returns the location of the error: a JSON path such as {@code $.spec.listeners[0].port}, or
   * line and column if the text isn't valid JSON or YAML.
   */
  public String place() {
    return place;
  }

  /** Returns the actual value; a secret is masked. */
  public String value() {
    return value;
  }

  /** Returns a description of the expected value. */
  public String expectation() {
    return expectation;
  }

  @Override
  public FailureCode code() {
    return FailureCode.INVALID_SPECIFICATION;
  }
}
