package dev.slipway.core.internal.admin;

import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;

/**
 * Thrown if an operation on Kafka can't be completed, although no request is refused or waits for
 * its response. For example, a broker is missing, or replicas still move at the time limit. Unlike
 * after a {@link BrokersUnavailableException}, only the next call tries again.
 */
public final class IncompleteOperationException extends KafkaRequestException {
  private static final long serialVersionUID = 1L;

  public IncompleteOperationException(String message) {
    super(message);
  }

  public IncompleteOperationException(String message, Throwable cause) {
    super(message, cause);
  }

  @Override
  public FailureCode code() {
    return FailureCode.TIMED_OUT;
  }
}
