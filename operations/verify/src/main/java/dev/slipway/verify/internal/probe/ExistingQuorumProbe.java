package dev.slipway.verify.internal.probe;

import dev.slipway.core.internal.protocol.FourLetterWord;
import dev.slipway.core.internal.protocol.ServerStatus;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.ProbeResult.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks whether each server of an existing ZooKeeper ensemble is part of a quorum. An unreachable
 * server gives an inconclusive result, because the brokers may still reach it. Other members of the
 * ensemble are unknown.
 */
final class ExistingQuorumProbe {
  static final String NAME = "existing zookeeper";

  private static final Duration MAX_RESPONSE_TIME = Duration.ofSeconds(2);
  private static final Set<String> IN_QUORUM =
      Set.of("leader", "follower", "observer", "standalone");

  private final List<Endpoint> servers;
  private final Access access;

  ExistingQuorumProbe(List<Endpoint> servers, Access access) {
    this.servers = servers;
    this.access = access;
  }

  List<ProbeResult> run(Deadline deadline) {
    Duration share = deadline.left().dividedBy(2L * servers.size());
    Duration answer = share.compareTo(MAX_RESPONSE_TIME) < 0 ? share : MAX_RESPONSE_TIME;
    Map<Endpoint, ProbeResult> results = new LinkedHashMap<>();
    return deadline.check(
        () -> {
          for (Endpoint server : servers) {
            // The last attempts have little time, and a missing response doesn't disprove a
            // failure.
            results.merge(
                server,
                check(server, deadline.attemptLimit(answer)),
                (before, now) -> now.outcome() == Outcome.INCONCLUSIVE ? before : now);
          }
          return List.copyOf(results.values());
        },
        all -> all.stream().noneMatch(result -> result.outcome() == Outcome.FAILED));
  }

  private ProbeResult check(Endpoint server, Duration limit) {
    Stopwatch begin = Stopwatch.start();
    try {
      return result(server, FourLetterWord.status(access.existing(server), limit), begin);
    } catch (IOException e) {
      return inconclusive(
          server, begin, "no response", "the ZooKeeper server can't be reached from here: " + e);
    }
  }

  private static ProbeResult result(Endpoint server, ServerStatus status, Stopwatch begin) {
    Optional<String> mode = status.mode();
    if (mode.filter(IN_QUORUM::contains).isPresent()) {
      return ProbeResult.passed(NAME, server.toString(), begin.elapsed(), mode.get());
    }
    String answer = status.answer().strip();
    if (status.serves() || status.lacksQuorum()) {
      return ProbeResult.failed(
          NAME,
          server.toString(),
          begin.elapsed(),
          answer,
          "a server that is part of a quorum",
          "the ZooKeeper server runs but has no quorum");
    }
    return answer.isEmpty()
        ? inconclusive(
            server, begin, "no response", "the connection was closed: this client is not permitted")
        : inconclusive(
            server,
            begin,
            answer,
            "the server is not a ZooKeeper server, or 4lw.commands.whitelist does not allow srvr");
  }

  private static ProbeResult inconclusive(
      Endpoint server, Stopwatch begin, String seen, String cause) {
    return ProbeResult.inconclusive(
        NAME, server.toString(), begin.elapsed(), seen, "a server that is part of a quorum", cause);
  }
}
