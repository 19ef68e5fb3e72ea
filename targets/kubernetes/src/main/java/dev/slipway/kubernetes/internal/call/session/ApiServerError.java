package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.concurrent.ExecutionException;

/** Interprets the errors with which the API server refuses an object, and adds advice. */
public final class ApiServerError {

  private ApiServerError() {}

  /** Checks whether another field manager owns a field of the change. */
  public static boolean isOfFields(KubernetesClientException e) {
    return e.getStatus() != null
        && e.getStatus().getDetails() != null
        && e.getStatus().getDetails().getCauses() != null
        && e.getStatus().getDetails().getCauses().stream()
            .anyMatch(cause -> "FieldManagerConflict".equals(cause.getReason()));
  }

  /** Checks whether the account lacks a permission, by the authorizer's message. */
  public static boolean isForbidden(KubernetesClientException e) {
    return e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
        && String.valueOf(e.getMessage()).matches("(?s).* cannot [a-z]+ resource .*");
  }

  /** Checks whether the namespace is being deleted, so that nothing can be created in it. */
  public static boolean isTerminating(KubernetesClientException e) {
    return String.valueOf(e.getMessage()).contains("because it is being terminated");
  }

  /**
   * Checks whether the API server refuses a dry run because an admission webhook has side effects.
   * Such an error has nothing to do with the object itself.
   *
   * @see <a
   *     href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#side-effects">Kubernetes:
   *     side effects of admission webhooks</a>
   */
  public static boolean isOfDryRun(KubernetesClientException e) {
    return String.valueOf(e.getMessage()).contains("does not support dry run");
  }

  /** Checks whether another Service has got the NodePort in the meantime. */
  public static boolean isOfTakenPort(RuntimeException e) {
    return String.valueOf(e.getMessage()).contains("provided port is already allocated");
  }

  /** Converts the error to the exception that users catch. */
  public static ApplyException of(String verb, HasMetadata object, KubernetesClientException e) {
    return new ApplyException(code(e), text(verb, object, e), e);
  }

  /** Returns the code under which users get the error. */
  public static FailureCode code(KubernetesClientException e) {
    if (e instanceof KubernetesClientTimeoutException) {
      return FailureCode.TIMED_OUT;
    }
    return switch (e.getCode()) {
      case 401 -> FailureCode.UNAUTHORIZED;
      case 403 ->
          isForbidden(e)
              ? FailureCode.PERMISSION_DENIED
              : isTerminating(e) ? FailureCode.CONCURRENT_CHANGE : FailureCode.API_SERVER_REFUSED;
      case 404 -> isOfMissingNamespace(e) ? FailureCode.NOT_FOUND : FailureCode.API_SERVER_ERROR;
      case 409 -> isOfFields(e) ? FailureCode.API_SERVER_REFUSED : FailureCode.CONCURRENT_CHANGE;
      // A server-side apply reports an unknown field, or a wrong type, as an internal error.
      case 500 ->
          String.valueOf(e.getMessage()).contains("failed to create typed patch object")
              ? FailureCode.API_SERVER_REFUSED
              : FailureCode.API_SERVER_ERROR;
      case 400, 405, 413, 415, 422 -> FailureCode.API_SERVER_REFUSED;
      default -> FailureCode.API_SERVER_ERROR;
    };
  }

  /** Describes the error in one line: the verb, the object, the server's message and advice. */
  public static String text(String verb, HasMetadata object, KubernetesClientException e) {
    String fix = "";
    if (isForbidden(e)) {
      fix =
          "; grant '"
              + verb(verb)
              + "' on this resource to the Kubernetes account"
              + (object.getKind().equals("Namespace")
                  ? ", or use " + Option.IN_EXISTING_NAMESPACE
                  : "");
    }
    return verb + " " + Ownership.named(object) + ": " + reason(e) + fix;
  }

  /** Checks whether a request was refused because the namespace of its object doesn't exist. */
  public static boolean isOfMissingNamespace(KubernetesClientException e) {
    return e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
        && e.getStatus() != null
        && e.getStatus().getDetails() != null
        && "namespaces".equals(e.getStatus().getDetails().getKind());
  }

  /** Returns the server's message in one line, with advice. */
  public static String reason(KubernetesClientException e) {
    String server = message(e);
    String fix = "";
    if (isOfFields(e)) {
      fix =
          "; leave the field to that manager, or take ownership with " + Operation.FORCE_CONFLICTS;
    } else if (server.contains("provided port is")) {
      fix = otherPort();
    } else if (server.contains("spec.loadBalancerClass")) {
      fix =
          "; the loadBalancerClass of a Service can't change. If its clients may be disconnected meanwhile, delete this Service, wait until it is gone, and deploy again";
    }
    return server.replace('\n', ' ') + fix;
  }

  /**
   * Returns the message of a failure. That of a refused request is the server's own, since the
   * client adds a dump of the response.
   */
  public static String message(Throwable failure) {
    if (failure instanceof KubernetesClientException refusal
        && refusal.getStatus() != null
        && refusal.getStatus().getMessage() != null) {
      return refusal.getStatus().getMessage();
    }
    return failure instanceof ExecutionException && failure.getCause() != null
        ? message(failure.getCause())
        : String.valueOf(failure.getMessage());
  }

  /** Returns the message of a failure, with the error of the connection if it has one. */
  public static String withRootCause(Throwable failure) {
    Throwable root = rootCause(failure);
    return message(failure) + (root instanceof IOException ? " (" + root + ")" : "");
  }

  static Throwable rootCause(Throwable failure) {
    return failure.getCause() == null ? failure : rootCause(failure.getCause());
  }

  private static String verb(String verb) {
    return verb.equals("apply") ? "patch" : verb;
  }

  /** The advice for a NodePort that isn't available. */
  public static String otherPort() {
    return "; set another port by "
        + Option.FROM
        + ", or omit "
        + Option.FROM
        + " so that Kubernetes chooses the port";
  }
}
