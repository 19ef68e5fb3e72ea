package dev.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FatalLogDetectorTest {
  @Test
  void detectsOutOfMemoryError() {
    OutOfMemoryError error = new OutOfMemoryError("Cannot reserve 5 bytes of direct buffer memory");
    String reason = "ran out of memory: Cannot reserve 5 bytes of direct buffer memory";

    assertThat(FatalLogDetector.in(logged("Error processing append", error))).contains(reason);
    assertThat(FatalLogDetector.isOutOfMemory(logged("Error", new IOException(error)))).isTrue();
    assertThat(FatalLogDetector.isOutOfMemory(logged("Error", new IOException("disk")))).isFalse();
    assertThat(FatalLogDetector.in(logged("Error in response", new IOException("fetch", error))))
        .contains(reason);
  }

  /** Tests messages that classes of the servers log when a thread ends. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "[ReplicaFetcher replicaId=1, leaderId=0, fetcherId=0]: Error due to",
        "Uncaught exception in thread 'data-plane-kafka-network-thread-0':",
        "Severe unrecoverable error, from thread : SyncThread:1"
      })
  void detectsFailedThread(String message) {
    assertThat(FatalLogDetector.in(logged(message, new IOException("disk"))))
        .contains("its thread main failed: IOException: disk");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"FollowerRequestProcessor:3", "ObserverRequestProcessor:4", "LearnerSender:3"})
  void ignoresFailedWriteToLeader(String thread) {
    String message = "Severe unrecoverable error, from thread : " + thread;

    assertThat(FatalLogDetector.in(logged(message, new IOException("Broken pipe")))).isEmpty();
    assertThat(FatalLogDetector.in(logged(message, new OutOfMemoryError("Java heap space"))))
        .contains("ran out of memory: Java heap space");
  }

  @Test
  void ignoresRecoverableErrors() {
    Exception ring = new IOException("a");
    ring.initCause(new IOException("b", ring));

    assertThat(FatalLogDetector.in(logged("Error due to", null))).isEmpty();
    assertThat(FatalLogDetector.in(logged("Connection lost", ring))).isEmpty();
    assertThat(
            FatalLogDetector.in(
                logged("Error due to", new ExitTrap.NodeExit("is failing already"))))
        .isEmpty();
  }

  private static LogRecord logged(String message, @Nullable Throwable thrown) {
    LogRecord logged = new LogRecord(Level.WARNING, message);
    logged.setThrown(thrown);
    return logged;
  }
}
