package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.core.problem.RequestRefusedException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.function.Supplier;

/** Converts the failures of the Kubernetes and Kafka clients to the exceptions of Slipway. */
public final class Failures {
  private Failures() {}

  /** Runs the work of a public method. */
  public static <T> T translating(ClusterRef cluster, Supplier<T> work) {
    try {
      return work.get();
    } catch (RuntimeException e) {
      throw translate(cluster, e);
    }
  }

  /** Runs the work of a public method without a result. */
  public static void run(ClusterRef cluster, Runnable work) {
    translating(
        cluster,
        () -> {
          work.run();
          return true;
        });
  }

  /** Returns the exception for the caller. Wrong arguments and the caller's own exceptions stay. */
  public static RuntimeException translate(ClusterRef cluster, RuntimeException failure) {
    if (Thread.currentThread().isInterrupted()) {
      return failure instanceof ProvisioningException own && own.code() == FailureCode.INTERRUPTED
          ? own
          : interrupted(cluster, failure);
    }
    if (failure instanceof KubernetesClientException refusal) {
      FailureCode code = ApiServerError.code(refusal);
      return new ApplyException(
          code,
          cluster.prefix()
              + "a request to the API server has failed: "
              + (refusal.getCode() > 0
                  ? ApiServerError.reason(refusal)
                  : ApiServerError.withRootCause(refusal))
              + "\n  fix: "
              + fix(code),
          refusal);
    }
    if (failure instanceof RequestRefusedException
        || failure instanceof BrokersUnavailableException) {
      return ofKafka(cluster, (KafkaRequestException) failure);
    }
    return failure;
  }

  /** Returns the exception for a request that the brokers have refused or not completed. */
  public static NotReadyException ofKafka(ClusterRef cluster, KafkaRequestException failure) {
    return new NotReadyException(
        failure.code(),
        cluster.prefix()
            + failure.getMessage()
            + "\n  fix: "
            + (failure instanceof RequestRefusedException
                ? "correct the value that Kafka refuses, then repeat the call"
                : "repeat the call when the brokers are ready"),
        List.of(),
        failure);
  }

  /**
   * Returns the code for a failed move of replicas. The failure is that of a request, or of an
   * assignment for which too few brokers are registered.
   */
  public static FailureCode codeOfMove(RuntimeException failure) {
    return failure instanceof KafkaRequestException request
        ? request.code()
        : FailureCode.TIMED_OUT;
  }

  /** Returns a result, unless an interruption may have made it incomplete. */
  public static <T> T unlessInterrupted(ClusterRef cluster, T result) {
    if (Thread.currentThread().isInterrupted()) {
      throw interrupted(cluster, new InterruptedException("interrupted"));
    }
    return result;
  }

  public static NotReadyException interrupted(ClusterRef cluster, Exception cause) {
    return new NotReadyException(
        FailureCode.INTERRUPTED,
        cluster.prefix()
            + "the call was interrupted; applied changes remain\n  fix: repeat the call",
        List.of(),
        cause);
  }

  private static String fix(FailureCode code) {
    return switch (code) {
      case UNAUTHORIZED -> "renew the token or the certificate of the Kubernetes client";
      case PERMISSION_DENIED -> "grant this permission to the Kubernetes account";
      case API_SERVER_REFUSED, NOT_FOUND -> "remove the cause, then repeat the call";
      default -> "repeat the call; applied changes remain";
    };
  }
}
