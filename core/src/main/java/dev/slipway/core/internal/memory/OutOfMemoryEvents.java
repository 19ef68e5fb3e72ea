package dev.slipway.core.internal.memory;

import dev.slipway.core.internal.loading.ProviderSearch;
import dev.slipway.core.target.Deployment;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reports nodes that run out of memory. A target that detects this has a service provider of this
 * interface, since its deployment is public API and can't implement an internal type.
 */
public interface OutOfMemoryEvents {

  /**
   * Calls a listener once, when a node of a deployment has run out of memory. If a node is stopped
   * for this reason already, the call comes before this method returns. Targets that don't detect
   * it never call the listener.
   *
   * @param listener receives an exception with the reason and the fix, when all affected nodes have
   *     the state {@code STOPPED}. It must not block
   */
  static Registration onOutOfMemory(Deployment deployment, Consumer<RuntimeException> listener) {
    return ProviderSearch.in(deployment.getClass().getClassLoader(), OutOfMemoryEvents.class)
        .all()
        .stream()
        .flatMap(provider -> provider.register(deployment, listener).stream())
        .findFirst()
        .orElse(() -> {});
  }

  /**
   * Checks whether a JVM of a deployment has ended unexpectedly, as when its heap or the machine's
   * memory is exhausted.
   */
  static boolean hasLostJvm(Deployment deployment) {
    return ProviderSearch.in(deployment.getClass().getClassLoader(), OutOfMemoryEvents.class)
        .all()
        .stream()
        .anyMatch(provider -> provider.isJvmLost(deployment));
  }

  /** Checks a deployment as {@link #hasLostJvm} does; false if it belongs to another target. */
  default boolean isJvmLost(Deployment deployment) {
    return false;
  }

  /** Registers a listener; empty if the deployment belongs to another target. */
  Optional<Registration> register(Deployment deployment, Consumer<RuntimeException> listener);

  /** The registration of a listener. */
  interface Registration extends AutoCloseable {

    /** Removes the listener. When this method has returned, no call is running or follows. */
    @Override
    void close();
  }
}
