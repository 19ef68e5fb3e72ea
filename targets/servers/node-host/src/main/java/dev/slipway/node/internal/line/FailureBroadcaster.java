package dev.slipway.node.internal.line;

import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/** Sends an event to the JVM that uses a cluster when a node ends unexpectedly. */
public final class FailureBroadcaster {
  private final Set<EventWriter> present = new CopyOnWriteArraySet<>();

  public void join(EventWriter listener) {
    present.add(listener);
  }

  public void clear() {
    present.clear();
  }

  public void sendFailure(String nodeId, String reason, boolean isOutOfMemory) {
    present.forEach(listener -> listener.sendFailure(nodeId, reason, isOutOfMemory));
  }
}
