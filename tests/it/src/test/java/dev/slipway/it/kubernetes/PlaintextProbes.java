package dev.slipway.it.kubernetes;

import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.ProbeResult.Outcome;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.target.Deployment;
import java.time.Duration;
import java.util.List;

/** Reads from the report of verify() which ports of a mesh accept plaintext. */
final class PlaintextProbes {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private PlaintextProbes() {}

  static List<ProbeResult> of(VerificationReport report) {
    return report.results().stream().filter(result -> result.probe().equals("plaintext")).toList();
  }

  static boolean isRefused(ProbeResult result) {
    return result.seen().matches("refused at (\\d) of \\1");
  }

  /** Waits until the given number of ports accepts plaintext, and returns them. */
  static List<String> awaitOpen(Deployment cluster, int ports) {
    long end = System.nanoTime() + LIMIT.toNanos();
    List<String> open = List.of();
    while (open.size() < ports && System.nanoTime() < end) {
      open =
          of(cluster.verify()).stream()
              .filter(result -> result.outcome() == Outcome.FAILED)
              .map(ProbeResult::subject)
              .toList();
    }
    return open;
  }
}
