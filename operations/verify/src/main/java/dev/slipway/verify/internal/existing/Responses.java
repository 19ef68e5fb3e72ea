package dev.slipway.verify.internal.existing;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Waits for the responses of a cluster, and collects the requests that have failed. */
public final class Responses {
  private final Function<InterruptedException, RuntimeException> interruption;
  private final Omissions failures = new Omissions();
  private boolean wasDenied;

  /** Creates the collection, with the exception for an interrupted wait. */
  public Responses(Function<InterruptedException, RuntimeException> interruption) {
    this.interruption = interruption;
  }

  public List<String> failures() {
    return failures.lines();
  }

  /** Checks whether a request was denied, which shows that the cluster has an authorizer. */
  public boolean wasDenied() {
    return wasDenied;
  }

  public <T> Optional<T> optional(String what, KafkaFuture<T> response) {
    return optional(what, "", response);
  }

  /** Returns a response; empty if the cluster lacks such things, or if they can't be read. */
  public <T> Optional<T> optional(String what, Object name, KafkaFuture<T> response) {
    try {
      return Optional.of(await(response));
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      wasDenied |= cause instanceof AuthorizationException;
      if (!(cause instanceof SecurityDisabledException
          || cause instanceof UnknownTopicOrPartitionException)) {
        String reason = what + " can't be read (" + cause.getClass().getSimpleName() + ")";
        if (name.equals("")) {
          failures.add(reason);
        } else {
          failures.add(reason, name);
        }
      }
      return Optional.empty();
    }
  }

  /** Waits for a response. The client ends each request at the time limit. */
  public <T> T await(KafkaFuture<T> response) throws ExecutionException {
    try {
      return response.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw interruption.apply(e);
    }
  }
}
