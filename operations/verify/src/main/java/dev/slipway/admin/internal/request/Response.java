package dev.slipway.admin.internal.request;

import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.RequestRefusedException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The result of a request to Kafka, or its failure. */
public final class Response<T> {
  private static final String REQUESTS = "requests to the brokers failed";

  private final @Nullable T value;
  private final @Nullable Exception failure;

  private Response(@Nullable T value, @Nullable Exception failure) {
    this.value = value;
    this.failure = failure;
  }

  /** Waits for a future of a Kafka client. An interruption is a failure, and its flag stays set. */
  public static <T> Response<T> await(Future<T> future, Deadline deadline) {
    try {
      return new Response<>(deadline.await(future), null);
    } catch (ExecutionException e) {
      return new Response<>(null, e);
    } catch (TimeoutException e) {
      return new Response<>(null, new TimeoutException("no response in time"));
    }
  }

  /** Runs work that sends requests, and catches their failures. */
  public static <T> Response<T> of(Supplier<T> work) {
    try {
      return new Response<>(work.get(), null);
    } catch (RequestRefusedException | BrokersUnavailableException e) {
      return new Response<>(null, e);
    }
  }

  /**
   * Returns the result.
   *
   * @throws RequestRefusedException if Kafka has refused the request
   * @throws BrokersUnavailableException if the request can be repeated
   */
  public T get() {
    if (failure instanceof KafkaRequestException described) {
      throw described;
    }
    return get(REQUESTS);
  }

  /**
   * Returns the result, like {@link #get()}.
   *
   * @param what the beginning of the message, such as {@code topics can't be listed}
   */
  @SuppressWarnings("NullAway") // Only the result of a KafkaFuture<Void> is null.
  public T get(String what) {
    if (failure != null) {
      throw KafkaErrors.failure(what, failure);
    }
    return value;
  }

  /** Returns the result; empty after any failure. */
  public Optional<T> value() {
    return Optional.ofNullable(value);
  }

  /** Returns the result; empty after an error of this type. Other failures are thrown. */
  public Optional<T> unless(Class<? extends Throwable> expected) {
    return is(expected) ? Optional.empty() : Optional.ofNullable(get());
  }

  /** Returns the result, or a replacement for any error. */
  public T orElse(Function<Throwable, T> replacement) {
    return failure == null ? get() : replacement.apply(KafkaErrors.root(failure));
  }

  /** Returns the error of Kafka's client, or the timeout. */
  public Optional<Throwable> error() {
    return Optional.ofNullable(failure).map(KafkaErrors::root);
  }

  /** Returns Kafka's reason for a refusal. Other failures are thrown. */
  public Optional<Throwable> refusal() {
    if (failure != null && !KafkaErrors.isRefusal(failure)) {
      get();
    }
    return error();
  }

  /** Checks whether the request has failed with an error of this type. */
  public boolean is(Class<? extends Throwable> type) {
    return error().filter(type::isInstance).isPresent();
  }

  /** Checks whether the wait has ended without a response of Kafka. */
  boolean isMissing() {
    return is(TimeoutException.class)
        || is(org.apache.kafka.common.errors.TimeoutException.class)
        || is(InterruptedException.class);
  }

  /** Adds an error of the connection to the message of a timeout, which keeps its type. */
  Response<T> withLastError(Supplier<Optional<String>> lastError) {
    if (!isMissing() || is(InterruptedException.class)) {
      return this;
    }
    return lastError
        .get()
        .map(last -> error().orElseThrow().getMessage() + "; last error: " + last)
        .map(message ->
            new Response<T>(
                null,
                is(TimeoutException.class)
                    ? new TimeoutException(message)
                    : new org.apache.kafka.common.errors.TimeoutException(message)))
        .orElse(this);
  }
}
