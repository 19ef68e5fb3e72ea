package dev.slipway.monitoring.internal;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The configuration of the JMX exporter: the MBeans to read, since reading all takes long, and the
 * names of their metrics.
 *
 * @see <a
 *     href="https://github.com/prometheus/jmx_exporter/blob/parent-0.20.0/docs/README.md#configuration">JMX
 *     exporter: configuration</a>
 */
final class JmxExporterRules {
  static final String CERTIFICATE_DUE = "slipway_certificate_renewal_timestamp_seconds";

  static final String UNFINISHED = "slipway_unfinished_deployment_timestamp_seconds";
  static final String THROTTLED = "kafka_server_followerreplication_byte_rate";
  static final String REASSIGNING = "kafka_server_replicamanager_reassigningpartitions";

  /** The end of lines that the digests of pods leave out. The exporter reads them while it runs. */
  private static final String LIVE = " # needs no restart\n";

  /** A metric whose lines are no reason for a restart. */
  private record LiveMetric(String name, String bean, String attribute) {
    String rule() {
      String pattern = bean.replace(":", "<").replace(",", ", ") + "><>" + attribute;
      return "- {pattern: '" + pattern + "', name: " + name + ", type: GAUGE}" + LIVE;
    }
  }

  private static final List<LiveMetric> OF_CHANGES =
      List.of(
          new LiveMetric(UNFINISHED, "slipway:type=UnfinishedDeployment", "AsLong"),
          new LiveMetric(THROTTLED, "kafka.server:type=FollowerReplication", "byte-rate"),
          new LiveMetric(
              REASSIGNING, "kafka.server:type=ReplicaManager,name=ReassigningPartitions", "Value"));

  private JmxExporterRules() {}

  static String text() {
    return text(new ArrayList<>(), new ArrayList<>());
  }

  /**
   * Returns the configuration with a metric for the first certificate that is due. The exporter
   * reads its file again when it changes. A rule needs an MBean, but may ignore its value.
   */
  static String withCertificate(String owner, Instant due) {
    Map<String, Object> rule = new LinkedHashMap<>();
    rule.put("pattern", "java.lang<type=ClassLoading><>LoadedClassCount");
    rule.put("name", CERTIFICATE_DUE);
    rule.put("type", "GAUGE");
    rule.put("help", "the time from which the first certificate has to be renewed");
    rule.put("value", Long.toString(due.getEpochSecond()));
    rule.put("labels", Map.of("owner", owner));
    return text(
        new ArrayList<>(List.of("java.lang:type=ClassLoading")), new ArrayList<>(List.of(rule)));
  }

  private static String text(List<String> beans, List<Map<String, Object>> rules) {

    for (KafkaMetric metric : KafkaMetric.values()) {
      beans.addAll(metric.beans());
      rules.add(rule(metric));
    }
    StringBuilder text = new StringBuilder(Yaml.text(Map.of("includeObjectNames", beans)));
    OF_CHANGES.forEach(metric -> text.append("- ").append(metric.bean()).append(LIVE));
    text.append(Yaml.text(Map.of("rules", rules)));
    OF_CHANGES.forEach(metric -> text.append(metric.rule()));
    return text.toString();
  }

  private static Map<String, Object> rule(KafkaMetric metric) {
    Map<String, Object> rule = new LinkedHashMap<>();
    rule.put("pattern", metric.pattern());
    rule.put("name", metric.metric());
    rule.put("type", metric.type().toUpperCase(Locale.ROOT));
    rule.put("help", metric.meaning());
    Map<String, String> labels = new LinkedHashMap<>();
    for (String label : metric.labels()) {
      labels.put(label, "$" + (labels.size() + 1));
    }
    if (metric.hasQuantiles()) {
      labels.put("quantile", "0.$" + (labels.size() + 1));
    }
    if (!labels.isEmpty()) {
      rule.put("labels", labels);
    }
    // The name of a metric does not depend on its value, so the result can be cached.
    rule.put("cache", true);
    return rule;
  }
}
