package dev.slipway.testkit.service;

import dev.slipway.core.target.Deployment;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A server that runs beside a cluster, such as Kafka Connect. An implementation is an immutable
 * value: clusters are shared only if their services are equal.
 *
 * @param <S> the type of the running server
 */
public interface ClusterService<S extends ClusterService.Server> {
  /**
   * Starts the server, and returns when it serves.
   *
   * @param cluster waits for the cluster, which may start at the same time. Call it as late as
   *     possible.
   */
  S start(Supplier<Deployment> cluster);

  /**
   * A running server. Tests get it by its type. An annotation can name that type if it has a public
   * static method {@code service()} that returns its {@link ClusterService}.
   */
  interface Server extends AutoCloseable {
    /**
     * Returns the settings that injected clients and Spring applications get. By default there are
     * none.
     */
    default Map<String, String> clientSettings() {
      return Map.of();
    }

    /**
     * Returns the text that the cluster's page shows for a key or value; empty if the server
     * doesn't know its format.
     */
    default Optional<String> decode(byte[] bytes) {
      return Optional.empty();
    }

    /** Ends the server. */
    @Override
    void close();
  }
}
