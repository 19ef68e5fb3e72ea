package dev.slipway.kubernetes.internal.step.restart;

import dev.slipway.core.internal.protocol.ServerStatus;
import dev.slipway.core.plan.ServerPlan;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The status of all ZooKeeper servers at one moment.
 *
 * @param leader the id of the leading server; empty if none leads
 * @param silent the servers that don't serve in a quorum, by name, with the reason
 */
record ZooKeeperQuorumStatus(OptionalInt leader, Map<String, String> silent) {
  /**
   * Requests the status of every server once.
   *
   * @param serves checks by name whether the pod of a server serves; if not, no request is sent
   */
  static ZooKeeperQuorumStatus at(
      Iterable<ServerPlan> servers, Predicate<String> serves, Request request) {
    OptionalInt leader = OptionalInt.empty();
    Map<String, String> silent = new TreeMap<>();
    for (ServerPlan server : servers) {
      if (!serves.test(server.name())) {
        silent.put(server.name(), "its pod is not ready");
        continue;
      }
      try {
        ServerStatus status = request.status(server.id());
        if (status.leads()) {
          leader = OptionalInt.of(server.id());
        }
        if (!status.serves()) {
          silent.put(server.name(), "it returns '" + status.answer().strip() + "'");
        }
      } catch (IOException e) {
        silent.put(server.name(), "it does not respond: " + e);
      }
    }
    return new ZooKeeperQuorumStatus(leader, silent);
  }

  /**
   * Returns the reason why no server may be restarted; empty if all serve in the quorum. Readiness
   * isn't enough for that, since a server that has just lost the quorum is ready until its next
   * probe.
   */
  Optional<String> whyNotWhole() {
    return silent.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the ZooKeeper quorum lacks "
                + silent.entrySet().stream()
                    .map(server -> server.getKey() + " (" + server.getValue() + ")")
                    .collect(Collectors.joining(", ")));
  }

  /** The request for the status of one server. */
  interface Request {
    ServerStatus status(int server) throws IOException;
  }
}
