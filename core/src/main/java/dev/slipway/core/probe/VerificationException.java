package dev.slipway.core.probe;

import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;

/** Thrown if a running cluster differs from its plan. */
public final class VerificationException extends ProvisioningException {
  private static final long serialVersionUID = 1L;

  private final transient VerificationReport report;

  /** Creates an exception for a report with failures. The message is the report. */
  VerificationException(VerificationReport report) {
    super(report.toString());
    this.report = report;
  }

  /** Returns the results of all probes. */
  public VerificationReport report() {
    return report;
  }

  @Override
  public FailureCode code() {
    return FailureCode.VERIFICATION_FAILED;
  }
}
