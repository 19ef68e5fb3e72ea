package dev.slipway.kubernetes.internal.call.observe;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.metric.ExporterRules;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;

/** Reads the rules of the JMX exporter from the ConfigMap that a specification names. */
record MetricRulesReader(KubernetesClient client, ClusterSpec spec) {
  /**
   * Returns the checked rules; empty if no ConfigMap is named.
   *
   * @throws InvalidPlanException if they are missing, or have a mistake
   */
  Optional<String> read() {
    Optional<MonitoringSpec> monitoring = spec.monitoring();
    String key = monitoring.flatMap(MonitoringSpec::rulesKey).orElse(ExporterRules.DEFAULT_KEY);
    return monitoring
        .flatMap(MonitoringSpec::rulesConfigMap)
        .filter(name -> name.matches("[a-z0-9.-]+"))
        .map(name -> read(name, key));
  }

  /** Returns the rules if they are usable. Their ConfigMap must not block reading a cluster. */
  Optional<String> readIfUsable() {
    try {
      return read();
    } catch (InvalidPlanException reportedByNextDeployment) {
      return Optional.empty();
    }
  }

  private String read(String name, String key) {
    String place = spec.namespaces().kafka() + "/" + name;
    ConfigMap found =
        client.configMaps().inNamespace(spec.namespaces().kafka()).withName(name).get();
    if (found == null) {
      throw invalid(
          name,
          "The ConfigMap " + place + " doesn't exist.",
          "create it first, or pass its text to " + Option.RULES);
    }
    String text = found.getData().get(key);
    if (text == null) {
      throw invalid(
          name,
          "The ConfigMap "
              + place
              + " lacks the key "
              + PrintableText.of(key)
              + ". It has "
              + PrintableText.of(found.getData().keySet().toString())
              + ".",
          "name the key with " + Option.RULES_KEY);
    }
    try {
      ExporterRules.parse(text);
    } catch (IllegalArgumentException e) {
      throw invalid(
          name,
          "The rules in the ConfigMap " + place + " have a mistake, " + e.getMessage() + ".",
          "correct the rules");
    }
    return text;
  }

  private InvalidPlanException invalid(String name, String sentence, String fix) {
    return new InvalidPlanException(
        spec.name(),
        "kubernetes",
        List.of(
            new Problem(
                ProblemCode.MONITORING_VALUE,
                Severity.ERROR,
                "monitoring.rulesConfigMap",
                name,
                sentence,
                fix)));
  }
}
