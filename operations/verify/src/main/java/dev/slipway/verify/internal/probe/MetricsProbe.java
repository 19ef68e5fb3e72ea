package dev.slipway.verify.internal.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.MetricsTarget;
import dev.slipway.core.plan.MonitoringPlan;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.ProbeResult;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks whether nodes expose metrics and Prometheus scrapes them. */
final class MetricsProbe {
  static final String NAME = "metrics";

  private static final String UNREACHED = "the metrics port can't be reached from here";
  private static final Duration ANSWER = Duration.ofSeconds(10);

  private final Access access;
  private final HttpClient http =
      DaemonThreads.call(HttpClient.newBuilder().connectTimeout(ANSWER)::build);

  MetricsProbe(Access access) {
    this.access = access;
  }

  /** Checks whether a scrape target exposes its characteristic metric. */
  List<ProbeResult> served(MetricsTarget target, Deadline deadline) {
    return List.of(deadline.check(() -> servedNow(target), ProbeResult::passed));
  }

  private ProbeResult servedNow(MetricsTarget target) {
    Stopwatch begin = Stopwatch.start();
    String expected = "the metric " + target.proof();
    try {
      Optional<Endpoint> address = access.metrics(target);
      if (address.isEmpty()) {
        return ProbeResult.inconclusive(
            NAME, target.name(), begin.elapsed(), "no response", expected, UNREACHED);
      }
      List<String> lines = get(address.get(), MetricsTarget.PATH).lines().toList();
      long metrics = lines.stream().filter(line -> !line.startsWith("#")).count();
      return lines.stream().anyMatch(line -> isOf(target.proof(), line))
          ? ProbeResult.passed(NAME, target.name(), begin.elapsed(), metrics + " metrics")
          : ProbeResult.failed(
              NAME,
              target.name(),
              begin.elapsed(),
              metrics + " metrics, but not the expected metric",
              expected,
              "the exporter serves other metrics, or is still starting");
    } catch (IOException e) {
      return unanswered(target.name(), begin, expected, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return unanswered(target.name(), begin, expected, e);
    }
  }

  private static boolean isOf(String metric, String line) {
    return line.startsWith(metric + " ") || line.startsWith(metric + "{");
  }

  /** Checks whether Prometheus has successfully scraped all targets. */
  List<ProbeResult> collected(MonitoringPlan plan, CompanionPlan prometheus, Deadline deadline) {
    return List.of(deadline.check(() -> collectedNow(plan, prometheus), ProbeResult::passed));
  }

  private ProbeResult collectedNow(MonitoringPlan plan, CompanionPlan prometheus) {
    Stopwatch begin = Stopwatch.start();
    String expected = plan.targets().size() + " targets up";
    try {
      Optional<Endpoint> address = access.companion(prometheus);
      if (address.isEmpty()) {
        return ProbeResult.inconclusive(
            NAME, prometheus.name(), begin.elapsed(), "no response", expected, UNREACHED);
      }
      JsonNode targets =
          new ObjectMapper()
              .readTree(get(address.get(), "/api/v1/targets?state=active"))
              .path("data")
              .path("activeTargets");
      List<String> away = new ArrayList<>();
      List<String> awaited = new ArrayList<>();
      for (JsonNode target : targets) {
        String pod = target.path("labels").path("pod").asText();
        String health = target.path("health").asText();
        if (health.equals("unknown")) {
          awaited.add(pod);
        } else if (!health.equals("up")) {
          away.add(pod + ": " + target.path("lastError").asText());
        }
      }
      return result(prometheus.name(), begin, expected, targets.size(), away, awaited);
    } catch (IOException e) {
      return unanswered(prometheus.name(), begin, expected, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return unanswered(prometheus.name(), begin, expected, e);
    }
  }

  private static ProbeResult result(
      String prometheus,
      Stopwatch begin,
      String expected,
      int known,
      List<String> away,
      List<String> awaited) {
    Duration took = begin.elapsed();
    String seen = known - away.size() - awaited.size() + " targets up";
    if (!away.isEmpty()) {
      return ProbeResult.failed(NAME, prometheus, took, seen, expected, String.join("; ", away));
    }
    if (!awaited.isEmpty()) {
      return ProbeResult.inconclusive(
          NAME,
          prometheus,
          took,
          seen,
          expected,
          "Prometheus has not scraped "
              + awaited
              + " yet: use a longer timeout in "
              + Operation.VERIFY_WITHIN);
    }
    return seen.equals(expected)
        ? ProbeResult.passed(NAME, prometheus, took, seen)
        : ProbeResult.failed(
            NAME,
            prometheus,
            took,
            seen,
            expected,
            "Prometheus is configured with other targets; deploy again");
  }

  private static ProbeResult unanswered(
      String subject, Stopwatch begin, String expected, Exception failure) {
    return ProbeResult.failed(
        NAME,
        subject,
        begin.elapsed(),
        KafkaErrors.seen(failure),
        expected,
        KafkaErrors.cause(failure));
  }

  private String get(Endpoint address, String path) throws IOException, InterruptedException {
    HttpResponse<String> answer =
        http.send(
            HttpRequest.newBuilder(URI.create("http://" + address + path)).timeout(ANSWER).build(),
            HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() != 200) {
      throw new IOException("HTTP status " + answer.statusCode() + " of " + path);
    }
    return answer.body();
  }
}
