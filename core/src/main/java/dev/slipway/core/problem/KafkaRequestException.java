package dev.slipway.core.problem;

/**
 * The superclass of the exceptions for requests that Kafka has refused or not completed. A call
 * that fails for this reason has it among its causes.
 */
public abstract class KafkaRequestException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message has the request and the reason. */
  protected KafkaRequestException(String message) {
    super(message);
  }

  /** Creates an exception with the failure of the Kafka client as its cause. */
  protected KafkaRequestException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Returns the code of a call that fails for this reason. */
  public abstract FailureCode code();
}
