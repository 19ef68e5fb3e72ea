package dev.slipway.core.problem;

/**
 * An exception for changes that Slipway or the Kubernetes API server refuses. Its {@link #code()}
 * has the kind of refusal, and its message has the object, the reason and a fix.
 */
public final class ApplyException extends ProvisioningException {
  private static final long serialVersionUID = 1L;

  private final FailureCode code;

  /**
   * Creates an exception with the kind of failure.
   *
   * @param message the rejected request and a suggested fix
   */
  public ApplyException(FailureCode code, String message) {
    super(message);
    this.code = code;
  }

  /** Creates an exception with the kind of failure and a cause. */
  public ApplyException(FailureCode code, String message, Throwable cause) {
    super(message, cause);
    this.code = code;
  }

  @Override
  public FailureCode code() {
    return code;
  }
}
