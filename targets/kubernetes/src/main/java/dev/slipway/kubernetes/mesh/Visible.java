package dev.slipway.kubernetes.mesh;

import dev.slipway.core.internal.builder.CheckReturnValue;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A value of a Kubernetes cluster, as far as the account may read it. Without permission, it is
 * unknown, not absent.
 *
 * @param visible whether the account may read it
 * @param value the value; empty if it does not exist or may not be read
 * @param <T> the type of the value
 */
public record Visible<T>(boolean visible, Optional<T> value) {
  /**
   * Reads a value.
   *
   * @param read reads the value; returns null if it does not exist
   */
  public static <T> Visible<T> of(Supplier<@Nullable T> read) {
    try {
      return new Visible<>(true, Optional.ofNullable(read.get()));
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        return unknown();
      }
      if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return absent();
      }
      throw e;
    }
  }

  /** Returns an existing value. */
  public static <T> Visible<T> there(T value) {
    return new Visible<>(true, Optional.of(value));
  }

  /** Returns the result for a value that does not exist. */
  public static <T> Visible<T> absent() {
    return new Visible<>(true, Optional.empty());
  }

  /** Returns the result for a value that the account may not read. */
  public static <T> Visible<T> unknown() {
    return new Visible<>(false, Optional.empty());
  }

  /** Checks whether the value certainly does not exist. */
  public boolean isAbsent() {
    return visible && value.isEmpty();
  }

  /** Returns the converted value. */
  @CheckReturnValue
  public <R> Visible<R> map(Function<? super T, ? extends R> change) {
    return new Visible<>(visible, value.map(change));
  }
}
