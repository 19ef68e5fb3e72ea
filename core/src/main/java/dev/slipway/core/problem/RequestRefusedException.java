package dev.slipway.core.problem;

/**
 * An exception for a request that Kafka has refused, such as one with an invalid setting or without
 * the permission. The same request would be refused again. A deployment that fails for this reason
 * has it among its causes, and has the code {@link FailureCode#KAFKA_REFUSED}.
 */
public final class RequestRefusedException extends KafkaRequestException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message has the request and Kafka's reason. */
  public RequestRefusedException(String message) {
    super(message);
  }

  /** Creates an exception with the failure of the Kafka client as its cause. */
  public RequestRefusedException(String message, Throwable cause) {
    super(message, cause);
  }

  @Override
  public FailureCode code() {
    return FailureCode.KAFKA_REFUSED;
  }
}
