package dev.slipway.verify.internal.probe;

import dev.slipway.core.internal.probe.Plaintext;
import dev.slipway.core.internal.probe.Plaintext.Met;
import dev.slipway.core.internal.probe.SecurityAccess;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.ProbeResult;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Checks that the network enforces the NetworkPolicies, by connections from another pod. */
final class NetworkPolicyProbe {
  static final String NAME = "network policy";

  private static final int MAX_NAMES = 5;
  private static final String EXPECTED = "no connection from a pod that is not part of the cluster";

  private NetworkPolicyProbe() {}

  static List<ProbeResult> run(String cluster, Access access, Deadline deadline) {
    Stopwatch begin = Stopwatch.start();
    List<Plaintext> attempts = SecurityAccess.of(access).forbiddenPorts(deadline.left());
    Duration took = begin.elapsed();
    if (attempts.isEmpty()) {
      return List.of(
          ProbeResult.inconclusive(
              NAME,
              cluster,
              took,
              "no port was tested",
              EXPECTED,
              "this can't be tested from here"));
    }
    Map<String, List<Plaintext>> ports =
        attempts.stream()
            .collect(
                Collectors.groupingBy(
                    attempt ->
                        attempt.workload()
                            + " "
                            + attempt.port().name()
                            + " "
                            + attempt.port().number(),
                    LinkedHashMap::new,
                    Collectors.toList()));
    return ports.entrySet().stream()
        .map(port -> result(port.getKey(), port.getValue(), took))
        .toList();
  }

  private static ProbeResult result(String subject, List<Plaintext> attempts, Duration took) {
    List<String> reached =
        attempts.stream()
            .filter(attempt -> attempt.met() == Met.ANSWERED || attempt.met() == Met.HELD_OPEN)
            .map(Plaintext::node)
            .toList();
    if (!reached.isEmpty()) {
      return ProbeResult.failed(
          NAME,
          subject,
          took,
          "connected to " + ShortList.of(reached, MAX_NAMES),
          EXPECTED,
          "the network doesn't enforce NetworkPolicies, or another policy admits the pod; use a network plug-in that enforces them, such as Calico or Cilium");
    }
    return attempts.stream()
        .filter(attempt -> attempt.met() == Met.UNKNOWN)
        .findFirst()
        .map(unknown ->
            ProbeResult.inconclusive(
                NAME, subject, took, "not tested at " + unknown.node(), EXPECTED, unknown.detail()))
        .orElseGet(() ->
            ProbeResult.passed(
                NAME, subject, took, "blocked at " + attempts.size() + " of " + attempts.size()));
  }
}
