package dev.slipway.embedded;

import dev.slipway.core.plan.ServerPlan;
import dev.slipway.core.probe.FourLetterWord;
import dev.slipway.core.probe.ServerStatus;
import dev.slipway.core.probe.TimeLimit;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Waits until every ZooKeeper server serves requests in the quorum. Servers send no event for this,
 * so the command {@code srvr} is repeated until the response has a mode.
 */
final class QuorumAwaiter {
  private static final Duration ANSWER = Duration.ofSeconds(1);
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
  Map<ServerPlan, String> await(Duration limit, BooleanSupplier hasFailed) {
    TimeLimit running = TimeLimit.in(limit);
    while (true) {
      waiting.replaceAll((server, seen) -> readStatus(server));
      waiting.values().removeIf(SERVES::equals);
      if (waiting.isEmpty() || hasFailed.getAsBoolean() || !running.sleep(Duration.ofMillis(10))) {
        return waiting;
      }
    }
  }

  private static String readStatus(ServerPlan server) {
    try {
      ServerStatus status = FourLetterWord.status(server.client(), ANSWER);
      return status.serves()
          ? SERVES
          : "listens, but is not part of a quorum: it returns '" + status.answer().strip() + "'";
    } catch (IOException e) {
      return "was started, but does not respond: " + e;
    }
  }
}
