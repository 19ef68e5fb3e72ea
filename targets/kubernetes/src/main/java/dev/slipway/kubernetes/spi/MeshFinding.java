package dev.slipway.kubernetes.spi;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.text.Finding;
import dev.slipway.core.problem.Severity;

/**
 * A problem of a cluster in a mesh, or of the mesh itself.
 *
 * @param code the code of the problem
 * @param severity whether it stops the deployment
 * @param place the object and the field in it, such as {@code Service
 *     kafka/kafka-broker.spec.ports}
 * @param value the observed value
 * @param expectation the expected value
 * @param fix the change that solves the problem
 */
public record MeshFinding(
    MeshCode code, Severity severity, String place, String value, String expectation, String fix) {
  /** Creates a finding that stops the deployment. */
  public static MeshFinding error(
      MeshCode code, String place, Object value, String expectation, String fix) {
    return new MeshFinding(code, Severity.ERROR, place, value.toString(), expectation, fix);
  }

  /** Creates a finding that does not stop the deployment. */
  public static MeshFinding warning(
      MeshCode code, String place, Object value, String expectation, String fix) {
    return new MeshFinding(code, Severity.WARNING, place, value.toString(), expectation, fix);
  }

  /** Returns this finding as a warning, which does not stop the deployment. */
  @CheckReturnValue
  public MeshFinding asWarning() {
    return new MeshFinding(code, Severity.WARNING, place, value, expectation, fix);
  }

  /** Returns {@code [MESH-005] place: value (expected: …)}, and the fix in a second line. */
  @Override
  public String toString() {
    return Finding.ofRecord(code.id(), severity == Severity.WARNING, place, value, expectation, fix)
        .toString();
  }
}
