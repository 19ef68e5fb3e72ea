package dev.slipway.core.probe;

import dev.slipway.core.internal.text.BrokerSubject;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.probe.ProbeResult.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes the results of a verification for people. */
final class VerificationText {
  private static final String LINE = "\n  ";
  private static final int MAX_FAILURES_OF_KIND = 10;
  private static final int MAX_NAMES = 5;

  /** The subjects of probes that check the whole cluster. */
  private static final Set<String> WHOLE_CLUSTER = Set.of("kafka", "zookeeper");

  private VerificationText() {}

  static String of(
      String cluster, List<ProbeResult> results, List<String> notes, Duration duration) {
    return "Verification of %s: %s"
            .formatted(cluster, verdict(results, Quantities.elapsed(duration)))
        + failureLines(byKind(results, Outcome.FAILED))
        + failureLines(byKind(results, Outcome.INCONCLUSIVE))
        + passedLines(results)
        + ShortList.lines(LINE + "note  ", notes, notes.size());
  }

  private static String verdict(List<ProbeResult> results, String time) {
    if (results.isEmpty()) {
      return "failed, no probe ran";
    }
    long failures = results.stream().filter(result -> !result.passed()).count();
    String probes = Quantities.count(results.size(), "probe");
    return failures == 0
        ? "passed, " + probes + " in " + time
        : "failed after " + time + ", " + failures + " of " + probes + " did not pass";
  }

  private static Map<String, List<ProbeResult>> byKind(List<ProbeResult> results, Outcome outcome) {
    return results.stream()
        .filter(result -> result.outcome() == outcome)
        .collect(
            Collectors.groupingBy(ProbeResult::probe, LinkedHashMap::new, Collectors.toList()));
  }

  private static String failureLines(Map<String, List<ProbeResult>> kinds) {
    return kinds.values().stream()
        .map(failures -> ShortList.lines(LINE, failures, MAX_FAILURES_OF_KIND))
        .collect(Collectors.joining());
  }

  private static String passedLines(List<ProbeResult> results) {
    List<Row> rows = new ArrayList<>();
    byKind(results, Outcome.PASSED)
        .forEach((probe, passed) -> {
          long all = results.stream().filter(result -> result.probe().equals(probe)).count();
          rows.add(new Row(probe, passed.size() + " of " + all, summary(passed)));
        });
    return rows.stream()
        .map(row ->
            LINE
                + "ok    "
                + cell(row, rows, Row::probe)
                + cell(row, rows, Row::count)
                + row.summary())
        .collect(Collectors.joining());
  }

  private static String cell(Row row, List<Row> rows, Function<Row, String> column) {
    int width = rows.stream().map(column).mapToInt(String::length).max().orElse(0);
    String text = column.apply(row);
    return text + " ".repeat(width - text.length() + 2);
  }

  /** Returns what a single probe has seen, or else the subjects of the probes. */
  private static String summary(List<ProbeResult> passed) {
    if (passed.size() > 1) {
      return subjects(passed);
    }
    ProbeResult only = passed.get(0);
    return WHOLE_CLUSTER.contains(only.subject())
        ? only.seen()
        : only.subject() + ": " + only.seen();
  }

  /** Returns a text such as {@code CLIENT, INTERNAL of brokers 0, 1, 2; controller 10000}. */
  private static String subjects(List<ProbeResult> passed) {
    Map<String, List<String>> brokersByName = new LinkedHashMap<>();
    for (ProbeResult result : passed) {
      BrokerSubject subject = BrokerSubject.parse(result.subject()).orElse(null);
      if (subject != null) {
        brokersByName
            .computeIfAbsent(subject.listener(), name -> new ArrayList<>())
            .add(Integer.toString(subject.broker()));
      } else {
        brokersByName.putIfAbsent(result.subject(), new ArrayList<>());
      }
    }
    Map<List<String>, List<String>> namesByBrokers = new LinkedHashMap<>();
    brokersByName.forEach((name, brokers) ->
        namesByBrokers.computeIfAbsent(brokers, ids -> new ArrayList<>()).add(name));
    return namesByBrokers.entrySet().stream()
        .map(group -> ShortList.of(group.getValue(), MAX_NAMES) + ofBrokers(group.getKey()))
        .collect(Collectors.joining("; "));
  }

  private static String ofBrokers(List<String> ids) {
    if (ids.isEmpty()) {
      return "";
    }
    return (ids.size() == 1 ? " of broker " : " of brokers ") + ShortList.of(ids, MAX_NAMES);
  }

  private record Row(String probe, String count, String summary) {}
}
