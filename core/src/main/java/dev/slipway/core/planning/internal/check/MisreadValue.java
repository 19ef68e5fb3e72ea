package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.Optional;

/**
 * A value that has a valid format, but another effect than its author means.
 *
 * @param value the value; the mask of a secret
 * @param refusal the code of the error for a new value; empty if the value can be meant
 */
record MisreadValue(
    String place, String value, String description, String fix, Optional<ProblemCode> refusal) {

  /** Returns the problem of a value that no stored specification has. */
  Problem asNew() {
    return refusal
        .map(code -> problem(code, Severity.ERROR, description))
        .orElseGet(() -> problem(ProblemCode.VALUE_MISREAD, Severity.WARNING, description));
  }

  /** Returns the warning for a value of a stored specification. */
  Problem asStored() {
    // A stored secret is masked, so it may be another one.
    boolean isKept = refusal.isPresent() && !Secrets.isMasked(value);
    return problem(
        ProblemCode.VALUE_MISREAD,
        Severity.WARNING,
        isKept ? description + " The value is kept, since the cluster has it." : description);
  }

  private Problem problem(ProblemCode code, Severity severity, String sentences) {
    return new Problem(
        code, severity, PrintableText.escaped(place), PrintableText.of(value), sentences, fix);
  }
}
