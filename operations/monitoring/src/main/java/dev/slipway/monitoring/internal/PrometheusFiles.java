package dev.slipway.monitoring.internal;

import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.model.PrometheusSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.MetricsTarget;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.spi.CompanionProgram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The configuration files of Prometheus. They list each target, so that Prometheus needs no access
 * to the Kubernetes API.
 *
 * @see <a
 *     href="https://prometheus.io/docs/prometheus/latest/configuration/configuration/">Prometheus:
 *     configuration</a>
 */
final class PrometheusFiles {
  static final String CONFIG = "prometheus.yml";
  private static final String ALERTS = "alerts.yml";
  private static final Duration MAX_SCRAPE_TIMEOUT = Duration.ofSeconds(10);

  private PrometheusFiles() {}

  static Map<String, String> of(ClusterPlan plan, PrometheusSpec spec) {
    return Map.of(CONFIG, config(plan, spec), ALERTS, Yaml.text(new Alerts(plan).groups()));
  }

  private static String config(ClusterPlan plan, PrometheusSpec spec) {
    Map<String, Object> config = new LinkedHashMap<>();
    Map<String, Object> global = new LinkedHashMap<>();
    String interval = PrometheusDurations.text(spec.interval());
    global.put("scrape_interval", interval);
    global.put(
        "scrape_timeout",
        spec.interval().compareTo(MAX_SCRAPE_TIMEOUT) < 0
            ? interval
            : PrometheusDurations.text(MAX_SCRAPE_TIMEOUT));
    global.put("evaluation_interval", interval);
    config.put("global", global);
    config.put("rule_files", List.of(CompanionProgram.FOLDER + "/" + ALERTS));
    if (!spec.alertmanagers().isEmpty()) {
      config.put(
          "alerting",
          Map.of(
              "alertmanagers",
              List.of(Map.of("static_configs", List.of(Map.of("targets", spec.alertmanagers()))))));
    }
    config.put("scrape_configs", jobs(plan));
    return Yaml.text(config);
  }

  private static List<Map<String, Object>> jobs(ClusterPlan plan) {
    Map<String, List<Map<String, Object>>> targets = new LinkedHashMap<>();
    for (MetricsTarget target : plan.monitoring().orElseThrow().targets()) {
      Map<String, Object> one = new LinkedHashMap<>();
      one.put("targets", List.of(target.endpoint().toString()));
      Map<String, String> labels = new LinkedHashMap<>();
      labels.put(LabelSelector.CLUSTER, plan.name());
      labels.put(LabelSelector.NAMESPACE, namespace(target, plan.spec().namespaces()));
      labels.put(LabelSelector.POD, target.name());
      one.put("labels", labels);
      targets.computeIfAbsent(target.job(), unknown -> new ArrayList<>()).add(one);
    }
    List<Map<String, Object>> jobs = new ArrayList<>();
    targets.forEach((job, its) -> {
      Map<String, Object> config = new LinkedHashMap<>();
      config.put("job_name", job);
      config.put("static_configs", its);
      jobs.add(config);
    });
    return jobs;
  }

  private static String namespace(MetricsTarget target, NamespacesSpec namespaces) {
    return target.job().equals(NodeRole.ZOOKEEPER.word())
        ? namespaces.zookeeper()
        : namespaces.kafka();
  }
}
