package dev.slipway.embedded.internal.process;

import dev.slipway.core.internal.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Tells a child JVM that this JVM is exiting. HotSpot delays the exit by 300 ms while threads wait
 * for a child, but shutdown hooks may still need the child. So the child ends as soon as a file is
 * gone that the JDK deletes after the last hook.
 */
final class ExitNotice {
  /** The time limit for sending. The pipe of a paused child can be full. */
  private static final long LIMIT_MILLIS = 100;

  private ExitNotice() {}

  /** Sends the notice. A child that doesn't get it ends after this JVM. */
  static void send(Process child, Path file) {
    Thread sender =
        DaemonThreads.create(
            "slipway-exit-notice",
            () -> {
              try {
                ProtocolLine.send(child, "end-without", file.toString());
              } catch (IOException childHasEnded) {
                // No thread waits for it any more.
              }
            });
    sender.start();
    try {
      sender.join(LIMIT_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
