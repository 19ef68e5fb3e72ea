package dev.slipway.kubernetes.internal.engine.testrun;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongPredicate;

/** The state of a test namespace, as far as its annotations show it. */
enum NamespaceUse {
  /** Its run is active, or a reused cluster waits for the next run. */
  IN_USE,
  /** Its process has ended, or its heartbeat has stopped for {@link #MAX_IDLE}. */
  ABANDONED,
  /** No use is recorded for {@link #MAX_IDLE}, but its last run may not record any. */
  UNKNOWN;

  static final Duration MAX_IDLE = Duration.ofHours(6);

  /** The time of the last heartbeat. Runs without a heartbeat set it when they reuse a cluster. */
  static final String USED = "test.slipway.dev/used";

  /** The value of {@link #USED} that the last heartbeat has set. */
  static final String HEARTBEAT = "test.slipway.dev/heartbeat";

  /** Marks a new namespace whose run has a heartbeat, before the first one. */
  static final String RENEWED = "test.slipway.dev/renewed";

  static final String HOST = "test.slipway.dev/host";
  static final String PROCESS = "test.slipway.dev/process";

  /**
   * Returns the state of a namespace.
   *
   * @param now the time of the API server; empty if it is unknown
   * @param host the identifier of the processes that this one can see
   * @param isRunning checks the id of such a process
   */
  static NamespaceUse of(
      ObjectMeta namespace, Optional<Instant> now, String host, LongPredicate isRunning) {
    Map<String, String> annotations =
        Objects.requireNonNullElse(namespace.getAnnotations(), Map.of());
    String process = annotations.getOrDefault(PROCESS, "");
    if (host.equals(annotations.get(HOST)) && process.matches("\\d{1,18}")) {
      // A suspended process, as in a debugger, sends no heartbeat.
      return isRunning.test(Long.parseLong(process)) ? IN_USE : ABANDONED;
    }
    String used = annotations.getOrDefault(USED, namespace.getCreationTimestamp());
    Optional<Instant> last = time(used);
    if (now.isEmpty() || last.isEmpty()) {
      return UNKNOWN;
    }
    if (!last.get().isBefore(now.get().minus(MAX_IDLE))) {
      return IN_USE;
    }
    return annotations.containsKey(RENEWED) || used.equals(annotations.get(HEARTBEAT))
        ? ABANDONED
        : UNKNOWN;
  }

  private static Optional<Instant> time(String text) {
    try {
      return Optional.of(Instant.parse(text));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
