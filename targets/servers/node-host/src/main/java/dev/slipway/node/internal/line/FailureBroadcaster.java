package dev.slipway.node.internal.line;

import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/** Sends an event to all connected JVMs when a node ends unexpectedly. */
public final class FailureBroadcaster {
  private final Set<EventWriter> present = new CopyOnWriteArraySet<>();

  public void join(EventWriter listener) {
    present.add(listener);
  }

  public void leave(EventWriter listener) {
    present.remove(listener);
  }

  public void sendFailure(String nodeId, String reason, boolean isOutOfMemory) {
    present.forEach(listener -> listener.sendFailure(nodeId, reason, isOutOfMemory));
  }
}
