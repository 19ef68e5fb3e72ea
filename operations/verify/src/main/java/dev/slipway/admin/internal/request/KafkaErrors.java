package dev.slipway.admin.internal.request;

import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.RequestRefusedException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;

/** Describes errors of Kafka clients and their common causes. */
public final class KafkaErrors {
  /** The cause of a timeout of a request that any broker can answer. */
  public static final String NO_BROKER =
      "no broker responded at its advertised address: the brokers are down, or can't be reached from here";

  /** The cause of a timeout of a request to one node. */
  public static final String SILENT_BROKER =
      "the broker does not respond at its address: it is down, hangs, or can't be reached from here";

  private KafkaErrors() {}

  public static String seen(Throwable failure) {
    Throwable root = root(failure);
    String message = root.getMessage();
    return root.getClass().getSimpleName() + (message == null ? "" : ": " + message);
  }

  public static String cause(Throwable failure) {
    String name = root(failure).getClass().getSimpleName();
    return switch (name) {
      case "TimeoutException" -> NO_BROKER;
      case "NotEnoughReplicasException", "NotEnoughReplicasAfterAppendException" ->
          "fewer replicas are in sync than min.insync.replicas: a broker is down or lags behind";
      case "NotLeaderOrFollowerException", "LeaderNotAvailableException" ->
          "the partition's leader is down, or has changed";
      case "UnknownHostException" ->
          "the name doesn't resolve from here yet: its DNS record is missing, or has not propagated";
      case "ConfigException" -> "an address can't be resolved from here";
      case "InterruptedException" -> "the verification was interrupted";
      default -> "see the log of the broker";
    };
  }

  /** Returns the error of Kafka's client, without the exceptions that only carry it. */
  public static Throwable root(Throwable failure) {
    boolean carries =
        failure instanceof ExecutionException
            || failure instanceof RequestRefusedException
            || failure instanceof BrokersUnavailableException;
    Throwable cause = failure.getCause();
    return carries && cause != null ? root(cause) : failure;
  }

  /** Checks whether Kafka has refused a request, which would fail again. */
  public static boolean isRefusal(Throwable failure) {
    Throwable root = root(failure);
    return root instanceof RequestRefusedException
        || (root instanceof ApiException && !(root instanceof RetriableException));
  }

  /** Returns the exception for a failed request, whose type shows whether Kafka has refused it. */
  public static KafkaRequestException failure(String request, Throwable failure) {
    String message = request + ": " + seen(failure);
    return isRefusal(failure)
        ? new RequestRefusedException(message, failure)
        : new BrokersUnavailableException(message, failure);
  }

  /** Returns the exception for a state that the brokers haven't reached within the time limit. */
  public static BrokersUnavailableException timeout(String reason) {
    return new BrokersUnavailableException(reason, new TimeoutException(reason));
  }
}
