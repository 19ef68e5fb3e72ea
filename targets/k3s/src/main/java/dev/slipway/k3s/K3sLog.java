package dev.slipway.k3s;

import dev.slipway.core.problem.NotReadyException.NodeFailure;
import java.util.List;
import org.testcontainers.k3s.K3sContainer;

/** Reads the last log lines of a k3s container. */
final class K3sLog {
  private static final int LINES = 20;

  private K3sLog() {}

  /**
   * Returns the last log lines, or an empty list if the container was never created or the Docker
   * engine is not available.
   */
  static List<NodeFailure> of(K3sContainer container) {
    String id = container.getContainerId();
    if (id == null) {
      return List.of();
    }
    try {
      List<String> lines = container.getLogs().lines().toList();
      return List.of(
          new NodeFailure(
              "k3s",
              container.isRunning() ? "is running" : "has ended",
              "docker logs " + id,
              lines.subList(Math.max(0, lines.size() - LINES), lines.size())));
    } catch (RuntimeException engineIsGone) {
      return List.of();
    }
  }
}
