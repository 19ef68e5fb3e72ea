package dev.slipway.monitoring.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.slipway.core.internal.metric.ExporterRules;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.MonitoringPlan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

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
  static final String STALE_KEYS = "slipway_stale_signing_keys_timestamp_seconds";
  static final String THROTTLED = "kafka_server_followerreplication_byte_rate";
  static final String REASSIGNING = "kafka_server_replicamanager_reassigningpartitions";

  /** The end of lines that the digests of pods leave out. The exporter reads them while it runs. */
  private static final String LIVE = " # needs no restart\n";

  /** The end of such lines that {@code slipway-strimzi} leaves out. */
  private static final String OF_OWN_PODS = " # not under Strimzi" + LIVE;

  /**
   * The attributes of each topic that no metric has, which are most of all. A rule without a name
   * drops them before the cached rules would keep an entry for each.
   */
  private static final String RATES_OF_TOPICS =
      "^kafka.server<type=BrokerTopicMetrics, [^>]+><>(?!Count:)";

  private static final ObjectWriter JSON =
      JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build().writer();

  /** A metric for the alerts on deployments. */
  private record OfChanges(String name, String bean, String attribute) {
    Map<String, Object> rule() {
      return gauge(bean.replace(":", "<").replace(",", ", ") + "><>" + attribute, name);
    }
  }

  private static final List<OfChanges> OF_CHANGES =
      List.of(
          new OfChanges(UNFINISHED, "slipway:type=UnfinishedDeployment", "AsLong"),
          new OfChanges(THROTTLED, "kafka.server:type=FollowerReplication", "byte-rate"),
          new OfChanges(
              REASSIGNING, "kafka.server:type=ReplicaManager,name=ReassigningPartitions", "Value"));

  private static final String BEAN_OF_CERTIFICATE = "java.lang:type=ClassLoading";

  private static final List<String> BEANS_OF_ALERTS =
      Stream.of(
              Stream.of(
                      KafkaMetric.ACTIVE_CONTROLLERS,
                      KafkaMetric.OFFLINE_PARTITIONS,
                      KafkaMetric.UNDER_REPLICATED,
                      KafkaMetric.LOG_SIZE)
                  .map(KafkaMetric::objectName),
              OF_CHANGES.stream().map(OfChanges::bean),
              Stream.of(BEAN_OF_CERTIFICATE))
          .flatMap(beans -> beans)
          .toList();

  private final Optional<ExporterRules> added;
  private final boolean hasOwnAgent;
  private final boolean hasProvider;

  /**
   * Creates a configuration.
   *
   * @param added the text with the user's rules
   * @param hasOwnAgent whether the nodes have another exporter than that of Slipway
   */
  JmxExporterRules(Optional<String> added, boolean hasOwnAgent) {
    this(added, hasOwnAgent, false);
  }

  private JmxExporterRules(Optional<String> added, boolean hasOwnAgent, boolean hasProvider) {
    this.hasProvider = hasProvider;
    this.added = added.map(ExporterRules::parse);
    this.hasOwnAgent = hasOwnAgent;
  }

  static JmxExporterRules of(ClusterPlan plan) {
    return new JmxExporterRules(
        plan.monitoring()
            .flatMap(MonitoringPlan::rules)
            .or(() -> plan.spec().monitoring().flatMap(MonitoringSpec::rules)),
        plan.spec().monitoring().flatMap(MonitoringSpec::agent).isPresent(),
        readsKeys(plan));
  }

  /** Checks whether brokers read signing keys from a server. */
  static boolean readsKeys(ClusterPlan plan) {
    return SecurityPlan.of(plan)
        .filter(security ->
            security.accepts(Authentication.OAUTH)
                || (security.accepts(Authentication.SERVICE_ACCOUNT_TOKEN)
                    && !security.storesSigningKeys()))
        .isPresent();
  }

  String text() {
    return text(new ArrayList<>(), new ArrayList<>());
  }

  /**
   * Returns the configuration with a metric for the first certificate that is due. The exporter
   * reads its file again when it changes. A rule needs an MBean, but may ignore its value.
   */
  String withCertificate(String owner, Instant due) {
    Map<String, Object> rule =
        gauge("java.lang<type=ClassLoading><>LoadedClassCount", CERTIFICATE_DUE);
    rule.put("help", "the time from which the first certificate has to be renewed");
    rule.put("value", Long.toString(due.getEpochSecond()));
    rule.put("labels", Map.of("owner", owner));
    return text(new ArrayList<>(List.of(BEAN_OF_CERTIFICATE)), new ArrayList<>(List.of(rule)));
  }

  private String text(List<String> beans, List<Map<String, Object>> rules) {
    for (KafkaMetric metric : KafkaMetric.values()) {
      beans.addAll(metric.beans());
      rules.add(rule(metric));
    }
    StringBuilder ofBeans = new StringBuilder(Yaml.text(Map.of("includeObjectNames", beans)));
    // Each attribute passes the rules up to its own, so those of topics and partitions come first.
    StringBuilder ofRules = new StringBuilder("rules:\n");
    if (added.isEmpty()) {
      ofRules.append(item(gauge(RATES_OF_TOPICS, ""), LIVE));
    }
    Stream.of(LiveMetric.values())
        .filter(LiveMetric::isOfTopics)
        .forEach(metric -> ofRules.append(item(metric.rule(), LIVE)));
    ofRules.append(Yaml.text(rules));
    Stream.of(LiveMetric.values())
        .map(LiveMetric::bean)
        .distinct()
        .forEach(bean -> ofBeans.append(item(bean, LIVE)));
    Stream.of(LiveMetric.values())
        .filter(metric -> !metric.isOfTopics())
        .forEach(metric -> ofRules.append(item(metric.rule(), LIVE)));
    for (OfChanges metric : OF_CHANGES) {
      ofBeans.append(item(metric.bean(), OF_OWN_PODS));
      ofRules.append(item(metric.rule(), OF_OWN_PODS));
    }
    if (hasProvider) {
      OfChanges metric = new OfChanges(STALE_KEYS, "slipway:type=StaleSigningKeys", "AsLong");
      ofBeans.append(item(metric.bean(), OF_OWN_PODS));
      ofRules.append(item(metric.rule(), OF_OWN_PODS));
    }
    if (!hasOwnAgent) {
      // From version 1.0 on, the exporter has this name by itself.
      ofBeans.append(item("java.lang:type=Memory", OF_OWN_PODS));
      for (String area : List.of("Heap", "NonHeap")) {
        Map<String, Object> rule =
            gauge("java.lang<type=Memory><" + area + "MemoryUsage>used", "jvm_memory_used_bytes");
        rule.put("help", "used memory");
        rule.put("labels", Map.of("area", area.toLowerCase(Locale.ROOT)));
        ofRules.append(item(rule, OF_OWN_PODS));
      }
    }
    added.ifPresent(own -> {
      own.beans().forEach(bean -> ofBeans.append(item(bean, LIVE)));
      appendOwnRules(own, ofRules);
    });
    return ofBeans.append(ofRules).toString();
  }

  /**
   * Appends the user's rules and options. The exporter applies exclusions to all rules, so one that
   * covers an MBean of an alert becomes a rule without a name, between Slipway's and the user's.
   */
  private static void appendOwnRules(ExporterRules own, StringBuilder text) {
    Map<String, Object> options = new TreeMap<>(own.options());
    if (options.get(ExporterRules.EXCLUSIONS) instanceof List<?> exclusions) {
      List<Object> kept = new ArrayList<>();
      for (Object name : exclusions) {
        BeanExclusion exclusion = new BeanExclusion(name.toString());
        if (BEANS_OF_ALERTS.stream().anyMatch(exclusion::overlaps)) {
          text.append(item(gauge(exclusion.pattern(), ""), LIVE));
        } else {
          kept.add(name);
        }
      }
      options.put(ExporterRules.EXCLUSIONS, kept);
    }
    own.rules().forEach(rule -> text.append(item(rule, LIVE)));
    options.forEach((name, value) -> text.append(name + ": " + json(value) + LIVE));
  }

  private static Map<String, Object> gauge(String pattern, String name) {
    Map<String, Object> rule = new LinkedHashMap<>();
    rule.put("pattern", pattern);
    rule.put("name", name);
    rule.put("type", "GAUGE");
    return rule;
  }

  private static String item(Object value, String end) {
    return "- " + json(value) + end;
  }

  /** Returns a value on one line. JSON is valid YAML, except for the character DEL. */
  private static String json(Object value) {
    try {
      return JSON.writeValueAsString(value).replace("\u007f", "\\u007f");
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a rule can't be written as JSON", e);
    }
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
