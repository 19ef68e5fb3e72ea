package dev.slipway.core.problem;

/**
 * The superclass of the exceptions for clusters that can't be planned, launched or verified, if the
 * cause is outside Slipway's own code.
 */
public abstract class ProvisioningException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception. The message contains the value, the expectation and a fix. */
  protected ProvisioningException(String message) {
    super(message);
  }

  /**
   * Creates an exception with a cause. The message contains the value, the expectation and a fix.
   */
  protected ProvisioningException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Returns the kind of failure. */
  public FailureCode code() {
    return FailureCode.OTHER;
  }
}
