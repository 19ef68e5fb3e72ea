package dev.slipway.verify.internal.probe;

import dev.slipway.core.internal.probe.SecurityAccess;
import dev.slipway.core.internal.protocol.ControllerLook;
import dev.slipway.core.internal.text.ControllerErrors;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.ProbeResult;
import java.time.Duration;
import java.util.List;

/** Checks the KRaft quorum: one controller is the leader and all others are in sync. */
final class ControllerProbe {
  private static final Duration MAX_RESPONSE_TIME = Duration.ofSeconds(2);

  private final List<VoterPlan> voters;
  private final ListenerSecurity security;
  private final Access access;

  ControllerProbe(ClusterPlan plan, Access access) {
    this.voters = plan.voters();
    this.security = SecurityAccess.of(access).controllerSecurity(plan);
    this.access = access;
  }

  List<ProbeResult> run(Deadline deadline) {
    Duration share = deadline.left().dividedBy(2L * voters.size());
    Duration answer = share.compareTo(MAX_RESPONSE_TIME) < 0 ? share : MAX_RESPONSE_TIME;
    return List.of(deadline.check(() -> check(deadline.attemptLimit(answer)), ProbeResult::passed));
  }

  private ProbeResult check(Duration answer) {
    Stopwatch begin = Stopwatch.start();
    ControllerLook now = ControllerLook.at(voters, access::controller, security, answer);
    Duration took = begin.elapsed();
    if (now.leader().isEmpty()) {
      return failed(
          took,
          "no leader",
          now.silent().isEmpty()
              ? "more than half of the controllers must run"
              : ControllerErrors.describe(now.silent()));
    }
    int inSync = voters.size() - 1 - now.behind().size() - now.strangers().size();
    String seen =
        QuorumProbes.describe("controller " + now.leader().getAsInt(), inSync, voters.size() - 1);
    if (!now.strangers().isEmpty()) {
      return failed(
          took,
          seen,
          "controllers " + now.strangers() + " are not in the quorum yet: deploy again");
    }
    return now.behind().isEmpty()
        ? ProbeResult.passed("quorum", "kafka", took, seen)
        : failed(
            took,
            seen,
            "controllers " + now.behind() + " are down, or still copy the leader's data");
  }

  private ProbeResult failed(Duration took, String seen, String cause) {
    return ProbeResult.failed(
        "quorum",
        "kafka",
        took,
        seen,
        "one leader, " + Quantities.count(voters.size() - 1L, "follower") + " in sync",
        cause);
  }
}
