package dev.slipway.verify.internal.probe;

import dev.slipway.core.internal.protocol.FourLetterWord;
import dev.slipway.core.internal.protocol.ServerStatus;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ServerPlan;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.ProbeResult;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks the role of every ZooKeeper server: exactly one is the leader, and all others are
 * followers in sync.
 */
final class QuorumProbes {
  private static final Duration MAX_RESPONSE_TIME = Duration.ofSeconds(2);
  private static final ServerStatus SILENT = new ServerStatus("");

  private final List<ServerPlan> servers;
  private final Access access;

  QuorumProbes(List<ServerPlan> servers, Access access) {
    this.servers = servers;
    this.access = access;
  }

  List<ProbeResult> run(Deadline deadline) {
    // Servers that accept connections but do not respond must leave time for the others.
    Duration share = deadline.left().dividedBy(2L * servers.size());
    Duration answer = share.compareTo(MAX_RESPONSE_TIME) < 0 ? share : MAX_RESPONSE_TIME;
    return deadline.check(
        () -> results(check(deadline.attemptLimit(answer))),
        results -> results.stream().allMatch(ProbeResult::passed));
  }

  /** Describes a quorum of ZooKeeper servers or controllers that has a leader. */
  static String describe(String leader, long inSync, int followers) {
    return leader
        + " is the leader"
        + (followers == 0 && inSync == 0
            ? " and the only member"
            : ", with " + inSync + " of " + Quantities.count(followers, "follower") + " in sync");
  }

  private List<ServerObservation> check(Duration answerLimit) {
    return servers.stream().map(server -> check(server, answerLimit)).toList();
  }

  private ServerObservation check(ServerPlan server, Duration answerLimit) {
    Stopwatch begin = Stopwatch.start();
    Optional<Endpoint> endpoint = access.server(server.id());
    if (endpoint.isEmpty()) {
      return new ServerObservation(server, "not reachable from here", SILENT, begin);
    }
    try {
      ServerStatus status = FourLetterWord.status(endpoint.get(), answerLimit);
      String answer = status.answer().isBlank() ? "no response" : status.answer().strip();
      return new ServerObservation(server, status.mode().orElse(answer), status, begin);
    } catch (IOException e) {
      return new ServerObservation(server, e.toString(), SILENT, begin);
    }
  }

  private List<ProbeResult> results(List<ServerObservation> observations) {
    List<ProbeResult> results = new ArrayList<>();
    for (ServerObservation observation : observations) {
      results.add(
          observation.serves()
              ? ProbeResult.passed(
                  "role", observation.server.name(), observation.took, observation.seen)
              : ProbeResult.failed(
                  "role",
                  observation.server.name(),
                  observation.took,
                  observation.seen,
                  "leader or follower",
                  observation.status.lacksQuorum()
                      ? "the ZooKeeper server runs but has no quorum: too few servers run, or they can't connect to each other's peer and election ports"
                      : "the ZooKeeper server does not run, or its client port can't be reached"));
    }
    List<ServerObservation> leaders =
        observations.stream().filter(observation -> observation.status.leads()).toList();
    int followers = servers.size() - 1;
    // A server reports the role follower only while it is in sync with a leader. (The follower
    // count in mntr belongs to the JVM: if several servers share one, it is the count of the last
    // one that started.)
    long synced = observations.stream().filter(observation -> observation.status.follows()).count();
    String seen =
        leaders.size() == 1
            ? describe(leaders.get(0).server.name(), synced, followers)
            : leaders.size() + " leaders";
    Duration took =
        observations.stream()
            .map(observation -> observation.took)
            .reduce(Duration.ZERO, Duration::plus);
    results.add(
        leaders.size() == 1 && synced == followers
            ? ProbeResult.passed("quorum", "zookeeper", took, seen)
            : ProbeResult.failed(
                "quorum",
                "zookeeper",
                took,
                seen,
                "one leader, " + Quantities.count(followers, "follower") + " in sync",
                leaders.isEmpty()
                    ? "more than half of the servers must run and reach each other"
                    : "a follower is down or still copies the leader's data"));
    return results;
  }

  /** The observed status of one server. */
  private static final class ServerObservation {
    private final ServerPlan server;
    private final String seen;
    private final ServerStatus status;
    private final Duration took;

    ServerObservation(ServerPlan server, String seen, ServerStatus status, Stopwatch begin) {
      this.server = server;
      this.seen = seen;
      this.status = status;
      this.took = begin.elapsed();
    }

    boolean serves() {
      return status.leads() || status.follows();
    }
  }
}
