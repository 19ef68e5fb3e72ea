package dev.slipway.core.internal.admin;

import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;

/** Thrown if brokers don't respond to a request in time. The request can be repeated. */
public final class BrokersUnavailableException extends KafkaRequestException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception.
   *
   * @param message what was requested, and what the client reports
   * @param cause the failure of the client
   */
  public BrokersUnavailableException(String message, Throwable cause) {
    super(message, cause);
  }

  @Override
  public FailureCode code() {
    return FailureCode.TIMED_OUT;
  }
}
