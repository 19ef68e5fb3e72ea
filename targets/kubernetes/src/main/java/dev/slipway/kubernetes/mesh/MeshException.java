package dev.slipway.kubernetes.mesh;

import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;

/** Thrown if a mesh is missing or misconfigured, or if a cluster did not become part of it. */
public final class MeshException extends ProvisioningException {
  private static final long serialVersionUID = 1L;

  private final transient MeshReport report;

  /** Creates an exception for a report with errors; the message is the report. */
  MeshException(MeshReport report) {
    super(report.toString());
    this.report = report;
  }

  /** Returns the report with all findings. */
  public MeshReport report() {
    return report;
  }

  @Override
  public FailureCode code() {
    return FailureCode.MESH_UNUSABLE;
  }
}
