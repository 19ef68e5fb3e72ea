package dev.slipway.embedded;

import dev.slipway.core.internal.memory.OutOfMemoryEvents;
import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.internal.process.NodeFailure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The listeners that wait for a node of one cluster to run out of memory. */
final class OutOfMemoryListeners {

  private final String cluster;
  private final Collection<EmbeddedNode> nodes;
  private final List<Consumer<RuntimeException>> listeners = new ArrayList<>();

  OutOfMemoryListeners(String cluster, Collection<EmbeddedNode> nodes) {
    this.cluster = cluster;
    this.nodes = nodes;
  }

  synchronized OutOfMemoryEvents.Registration add(Consumer<RuntimeException> listener) {
    listeners.add(listener);
    check();
    return () -> remove(listener);
  }

  private synchronized void remove(Consumer<RuntimeException> listener) {
    listeners.remove(listener);
  }

  /** Calls and removes all listeners if a node is stopped because it has run out of memory. */
  synchronized void check() {
    for (EmbeddedNode node : nodes) {
      Optional<String> reason =
          node.failure().filter(NodeFailure::isOutOfMemory).map(NodeFailure::reason);
      if (reason.isPresent() && isCompletelyReported(node)) {
        String message = "cluster '%s': %s %s".formatted(cluster, node.name(), reason.get());
        List<Consumer<RuntimeException>> waiting = List.copyOf(listeners);
        listeners.clear();
        waiting.forEach(listener -> listener.accept(new IllegalStateException(message)));
        return;
      }
    }
  }

  /** Checks that no node of an ended JVM counts as running: they are reported one by one. */
  private boolean isCompletelyReported(EmbeddedNode failed) {
    return failed.host().isAlive()
        || nodes.stream()
            .filter(node -> node.host().equals(failed.host()))
            .allMatch(node -> node.state() == EmbeddedNode.State.STOPPED);
  }

  /** The service provider for embedded clusters. */
  public static final class Provider implements OutOfMemoryEvents {
    @Override
    public boolean isJvmLost(Deployment deployment) {
      return deployment instanceof EmbeddedDeployment embedded
          && embedded.nodes().stream()
              .allMatch(node -> node.failure().isPresent() && !node.host().isAlive());
    }

    @Override
    public Optional<Registration> register(
        Deployment deployment, Consumer<RuntimeException> listener) {
      return deployment instanceof EmbeddedDeployment embedded
          ? Optional.of(embedded.outOfMemoryListeners().add(listener))
          : Optional.empty();
    }
  }
}
