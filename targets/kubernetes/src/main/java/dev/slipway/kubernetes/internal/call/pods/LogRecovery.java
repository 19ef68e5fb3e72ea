package dev.slipway.kubernetes.internal.call.pods;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds out from its output whether a broker is loading its logs, which can take hours after a
 * crash.
 */
public final class LogRecovery {
  private static final Pattern GOES_ON =
      Pattern.compile(
          "Loading logs from log dirs|Attempting recovery for all logs|Recovering \\d+ logs from|Recovering unflushed segment|Completed load of Log");
  private static final Pattern IS_OVER =
      Pattern.compile(
          "Loaded \\d+ logs in|Kafka Server started|started \\(kafka|(?i:shutting down)");

  private LogRecovery() {}

  /** Returns the latest line about the recovery; empty if none is going on. */
  public static Optional<String> in(List<String> log) {
    for (int i = log.size() - 1; i >= 0 && !IS_OVER.matcher(log.get(i)).find(); i--) {
      if (GOES_ON.matcher(log.get(i)).find()) {
        return Optional.of(log.get(i));
      }
    }
    return Optional.empty();
  }
}
