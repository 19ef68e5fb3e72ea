package dev.slipway.embedded.internal.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A JVM that hosts nodes, from the view of a connected parent or client. */
interface ChildJvm {
  /** Returns the name for threads, logs and messages. */
  String name();

  /** Returns the log of the JVM itself, which has all messages that belong to no single node. */
  Path hostLog();

  /** Returns the value of {@code -Xmx}. */
  String maxHeap();

  /**
   * Returns the callback for nodes that end unexpectedly. It is called on a thread that must not be
   * blocked.
   */
  Consumer<NodeFailure> onFailure();

  /** Launches the JVM, or returns the connection to a running one. */
  Process start() throws IOException;

  /** Starts a watchdog for the time in which the JVM is paused. */
  PausedProcessWatchdog guard(Process process) throws IOException;

  /** Returns the log with the JVM's own last words. */
  default Path jvmLog() {
    return hostLog();
  }

  /** Checks whether {@link #start()} returns a connection, which has no exit code. */
  default boolean isDetached() {
    return false;
  }

  /** Records an unexpected end of the JVM, before its requests fail. */
  default void noteUnexpectedEnd() {}

  /** Describes an unexpected end of the JVM. */
  String unexpectedExit(Process process, int code);
}
