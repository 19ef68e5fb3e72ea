package dev.slipway.verify.internal.existing;

import dev.slipway.admin.internal.request.Response;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.Omission;
import dev.slipway.core.problem.Omission.Impact;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Collects the requests that have failed while a cluster is read. */
public final class Responses {
  private final Omissions failures = new Omissions();
  private boolean wasDenied;

  public List<Omission> failures() {
    return failures.ranked();
  }

  /** Checks whether a request was denied, which shows that the cluster has an authorizer. */
  public boolean wasDenied() {
    return wasDenied;
  }

  public <T> Optional<T> optional(Impact impact, String what, Response<T> response) {
    return optional(impact, what, "", response);
  }

  /** Returns a result; empty if the cluster lacks such things, or if they can't be read. */
  public <T> Optional<T> optional(Impact impact, String what, Object name, Response<T> response) {
    Throwable error = response.error().orElse(null);
    if (error instanceof InterruptedException) {
      throw new NotReadyException(
          FailureCode.INTERRUPTED,
          "reading the cluster was interrupted; nothing was changed",
          List.of(),
          error);
    }
    wasDenied |= error instanceof AuthorizationException;
    if (error != null
        && !(error instanceof SecurityDisabledException)
        && !(error instanceof UnknownTopicOrPartitionException)) {
      String reason = what + " can't be read (" + error.getClass().getSimpleName() + ")";
      if (name.equals("")) {
        failures.add(impact, reason);
      } else {
        failures.add(impact, reason, name);
      }
    }
    return response.value();
  }
}
