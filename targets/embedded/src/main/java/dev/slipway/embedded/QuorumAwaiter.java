package dev.slipway.embedded;

import dev.slipway.core.internal.protocol.FourLetterWord;
import dev.slipway.core.internal.protocol.ServerStatus;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.ServerPlan;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Waits until every ZooKeeper server serves requests in the quorum. Servers send no event for this,
 * so the command {@code srvr} is repeated until the response has a mode.
 */
final class QuorumAwaiter {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(1);
  private static final String SERVES = "serves";

  private final Map<ServerPlan, String> waiting = new LinkedHashMap<>();

  QuorumAwaiter(List<ServerPlan> servers) {
    servers.forEach(server -> waiting.put(server, "has not been checked"));
  }

  /**
   * Waits until all servers serve requests, the time is over, the start has failed, or this thread
   * is interrupted.
   *
   * @param hasFailed returns whether the start has failed, so that waiting is useless
   * @return the servers that do not serve requests, each with its last state
   */
  Map<ServerPlan, String> await(Deadline deadline, BooleanSupplier hasFailed) {
    deadline.until(
        Duration.ofMillis(10),
        () -> {
          waiting.replaceAll((server, seen) -> readStatus(server, deadline));
          waiting.values().removeIf(SERVES::equals);
          return waiting.isEmpty() || hasFailed.getAsBoolean();
        });
    return waiting;
  }

  private static String readStatus(ServerPlan server, Deadline deadline) {
    // The last attempt needs time too, or it would report a timeout instead of the state.
    Duration limit =
        Collections.max(List.of(RESPONSE_TIMEOUT, deadline.attemptLimit(RESPONSE_TIMEOUT)));
    try {
      ServerStatus status = FourLetterWord.status(server.client(), limit);
      return status.serves()
          ? SERVES
          : "listens, but is not part of a quorum; the command srvr returns '"
              + status.answer().strip()
              + "'";
    } catch (IOException e) {
      return "was started, but does not respond: " + e;
    }
  }
}
