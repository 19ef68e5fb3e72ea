package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.metric.ExporterRules;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.PrometheusSpec;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.time.Duration;

/** Checks the specified monitoring. */
final class MonitoringChecks {
  private static final String PROVIDER = "metricsProvider.";

  /**
   * The longest valid scrape interval: Prometheus ignores values that are older than 5 minutes, and
   * one scrape may fail.
   */
  private static final Duration MAX_INTERVAL = Duration.ofMinutes(2);

  private final PlanningContext inputs;
  private final MonitoringSpec spec;
  private final ProblemList problems;

  private MonitoringChecks(PlanningContext inputs, MonitoringSpec spec, ProblemList problems) {
    this.inputs = inputs;
    this.spec = spec;
    this.problems = problems;
  }

  static void run(PlanningContext inputs, ProblemList problems) {
    inputs
        .monitoring()
        .map(spec -> new MonitoringChecks(inputs, spec, problems))
        .ifPresent(MonitoringChecks::check);
  }

  private void check() {
    checkSettings();
    checkExternalScraping();
    checkRules();
    spec.prometheus().ifPresent(this::checkPrometheus);
  }

  /**
   * Checks that the metrics provider of ZooKeeper and its port aren't set, since Slipway sets them.
   */
  private void checkSettings() {
    if (!spec.nodes()) {
      return;
    }
    inputs.zookeeper().stream()
        .flatMap(zookeeper -> zookeeper.settings().entrySet().stream())
        .filter(setting ->
            setting.getKey().equals(PROVIDER + "className")
                || setting.getKey().equals(PROVIDER + "httpPort"))
        .forEach(setting ->
            problems.error(
                ProblemCode.SETTING_OWNED,
                "zookeeper.settings[" + setting.getKey() + "]",
                setting.getValue(),
                "Slipway manages this setting, since "
                    + Option.MONITORING
                    + " collects the metrics of the nodes.",
                "remove the setting, or use "
                    + Option.MONITORING.having(Option.NODES.with(false))));
  }

  /**
   * Checks that metrics aren't scraped from inside and outside of the mesh at once: a port that is
   * excluded from the mesh can't be used by its members.
   */
  private void checkExternalScraping() {
    boolean inside = spec.prometheus().isPresent() || !spec.scrapers().isEmpty();
    if (spec.scrapedFromOutside() && inputs.takesOpenPortsOut() && inside) {
      problems.error(
          ProblemCode.MONITORING_VALUE,
          "monitoring.scrapedFromOutside",
          true,
          "This option excludes the metrics ports from the mesh, but the metrics are"
              + " also scraped from inside the mesh.",
          "scrape either from outside the mesh or from inside");
    }
  }

  private void checkPrometheus(PrometheusSpec prometheus) {
    prometheus
        .resources()
        .heap()
        .ifPresent(heap ->
            problems.error(
                ProblemCode.MONITORING_VALUE,
                "monitoring.prometheus.resources.heap",
                heap,
                "Prometheus has no heap size, since it doesn't run in a JVM.",
                "replace " + Option.HEAP + " with " + Option.MEMORY));
    if (prometheus.interval().compareTo(prometheus.alertAfter()) > 0) {
      problems.error(
          ProblemCode.MONITORING_VALUE,
          "monitoring.prometheus.alertAfter",
          prometheus.alertAfter(),
          "Alerts can't fire after "
              + Quantities.duration(prometheus.alertAfter())
              + ", since Prometheus scrapes only every "
              + Quantities.duration(prometheus.interval())
              + ".",
          "set a shorter " + Option.INTERVAL + ", or a longer " + Option.ALERT_AFTER);
    }
    if (prometheus.interval().compareTo(MAX_INTERVAL) > 0) {
      problems.error(
          ProblemCode.MONITORING_VALUE,
          "monitoring.prometheus.interval",
          prometheus.interval(),
          "The scrape interval of "
              + Quantities.duration(prometheus.interval())
              + " is too long, since Prometheus treats values as stale after 5 min.",
          "set an interval of at most " + Quantities.duration(MAX_INTERVAL));
    }
  }

  private void checkRules() {
    if (spec.rules().isPresent() && spec.rulesConfigMap().isPresent()) {
      rejectRules(
          "rulesConfigMap",
          spec.rulesConfigMap().get(),
          "The rules have two sources.",
          "use either " + Option.RULES + " or " + Option.RULES_CONFIG_MAP);
    } else if (spec.rulesKey().isPresent() && spec.rulesConfigMap().isEmpty()) {
      rejectRules(
          "rulesKey",
          spec.rulesKey().get(),
          "The key of the rules is set, but their ConfigMap is not.",
          "add " + Option.RULES_CONFIG_MAP + ", or remove " + Option.RULES_KEY);
    } else if (!spec.nodes() && spec.rules().or(spec::rulesConfigMap).isPresent()) {
      rejectRules(
          "nodes",
          "false",
          "The nodes have rules for metrics, but serve no metrics.",
          "remove " + Option.NODES.with(false) + ", or the rules");
    } else if (spec.rulesConfigMap().isPresent()
        && inputs.facts() instanceof KubernetesFacts facts
        && facts.metricRules().isEmpty()) {
      problems.warning(
          ProblemCode.MONITORING_VALUE,
          "monitoring.rulesConfigMap",
          spec.rulesConfigMap().get(),
          "The ConfigMap was not read, so these manifests lack its rules.",
          "deploy with " + Operation.DEPLOY + ", or pass the text to " + Option.RULES);
    }
    try {
      spec.rules().ifPresent(ExporterRules::parse);
    } catch (IllegalArgumentException e) {
      rejectRules(
          "rules",
          "a file of the JMX exporter",
          "The rules have a mistake, " + e.getMessage() + ".",
          "correct the rules");
    }
  }

  private void rejectRules(String option, String value, String expectation, String fix) {
    problems.error(ProblemCode.MONITORING_VALUE, "monitoring." + option, value, expectation, fix);
  }
}
