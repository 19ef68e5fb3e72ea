package dev.slipway.verify.internal.probe;

import dev.slipway.core.internal.probe.Plaintext;
import dev.slipway.core.internal.probe.Plaintext.Met;
import dev.slipway.core.internal.probe.SecurityAccess;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.ProbeResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks whether a mesh enforces mutual TLS: at each port for mesh members, every node must refuse
 * plaintext connections of non-mesh pods.
 */
final class PlaintextProbe {
  static final String NAME = "plaintext";

  private static final Set<Met> LET_IN = Set.of(Met.ANSWERED, Met.HELD_OPEN);

  private final ClusterPlan plan;
  private final Access access;

  PlaintextProbe(ClusterPlan plan, Access access) {
    this.plan = plan;
    this.access = access;
  }

  List<ProbeResult> run(Deadline deadline) {
    Stopwatch begin = Stopwatch.start();
    List<Plaintext> attempts = SecurityAccess.of(access).plaintext(deadline.left());
    return results(plan.name(), attempts, begin.elapsed());
  }

  /**
   * Returns one result for each port of each workload, or a single inconclusive result if no port
   * could be tested.
   */
  static List<ProbeResult> results(String cluster, List<Plaintext> attempts, Duration took) {
    if (attempts.stream().allMatch(attempt -> attempt.met() == Met.UNKNOWN)) {
      return List.of(
          ProbeResult.inconclusive(
              NAME,
              cluster,
              took,
              "no port was tested from outside the mesh",
              "refused at every port for mesh members",
              attempts.isEmpty() ? "this can't be tested from here" : attempts.get(0).detail()));
    }
    Map<Place, List<Plaintext>> places =
        attempts.stream()
            .collect(
                Collectors.groupingBy(
                    attempt -> new Place(attempt.workload(), attempt.port()),
                    LinkedHashMap::new,
                    Collectors.toList()));
    List<ProbeResult> results = new ArrayList<>();
    places.forEach((place, met) -> results.add(result(place.toString(), met, took)));
    return Collections.unmodifiableList(results);
  }

  private static ProbeResult result(String place, List<Plaintext> attempts, Duration took) {
    String seen =
        attempts.stream()
            .collect(Collectors.groupingBy(Plaintext::met, Collectors.counting()))
            .entrySet()
            .stream()
            .sorted(Map.Entry.comparingByKey())
            .map(met -> words(met.getKey()) + " at " + met.getValue() + " of " + attempts.size())
            .collect(Collectors.joining(", "));
    String expected = "refused at " + attempts.size() + " of " + attempts.size();
    List<String> open =
        attempts.stream()
            .filter(attempt -> LET_IN.contains(attempt.met()))
            .map(Plaintext::node)
            .toList();
    if (!open.isEmpty()) {
      return ProbeResult.failed(
          NAME,
          place,
          took,
          seen,
          expected,
          open
              + " accept plaintext from pods outside the mesh: their pods have no proxy, or the"
              + " mesh does not enforce mutual TLS there");
    }
    return attempts.stream()
        .filter(attempt -> attempt.met() == Met.UNKNOWN)
        .findFirst()
        .map(unknown ->
            ProbeResult.inconclusive(
                NAME, place, took, seen, expected, unknown.node() + ": " + unknown.detail()))
        // Attempts without a connection also count as refused.
        .orElseGet(() -> ProbeResult.passed(NAME, place, took, seen));
  }

  private static String words(Met met) {
    return met.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private record Place(String workload, PortPlan port) {
    @Override
    public String toString() {
      return workload + " " + port.name() + " " + port.number();
    }
  }
}
