package dev.slipway.monitoring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.plan.ClusterPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Tests a Prometheus with the metrics and rules of two clusters that have the same name, in the
 * namespaces {@code production} and {@code staging}.
 */
class AlertRulesTest {
  private static final ClusterPlan PRODUCTION =
      MonitoredClusters.of("kafka", NamespacesSpec.single("production"));
  private static final ClusterPlan STAGING =
      MonitoredClusters.of("kafka", NamespacesSpec.single("staging"));

  /** A series with the value 1 every 15 seconds for 20 minutes. */
  private static final String ONE = "1+0x80";

  private static final String ZERO = "0+0x80";
  private static final String END = "15m";

  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir private Path folder;

  private final List<Map<String, Object>> series = new ArrayList<>();

  @BeforeAll
  static void requireProgram() {
    Promtool.require();
  }

  /** The ways to find scrape targets, which differ in the series of a lost server. */
  enum Scraping {
    /** The list of all targets in the configuration of Slipway's own Prometheus. */
    LISTED("1+0x20 0+0x60") {
      @Override
      List<Map<String, String>> targets(ClusterPlan plan) {
        Object config =
            new Load(LoadSettings.builder().build())
                .loadFromString(
                    PrometheusFiles.of(
                            plan, plan.spec().monitoring().orElseThrow().prometheus().orElseThrow())
                        .get(PrometheusFiles.CONFIG));
        List<Map<String, String>> targets = new ArrayList<>();
        for (JsonNode job : JSON.valueToTree(config).path("scrape_configs")) {
          for (JsonNode target : job.path("static_configs")) {
            Map<String, String> labels =
                JSON.convertValue(
                    target.path("labels"), new TypeReference<TreeMap<String, String>>() {});
            labels.put("job", job.path("job_name").textValue());
            targets.add(labels);
          }
        }
        return targets;
      }
    },
    /** Pods that the Prometheus of an operator finds. It sets these labels for each PodMonitor. */
    DISCOVERED("1+0x20 stale") {
      @Override
      List<Map<String, String>> targets(ClusterPlan plan) {
        return plan.monitoring().orElseThrow().targets().stream()
            .map(target ->
                Map.of(
                    "cluster", plan.name(),
                    "namespace", plan.spec().namespaces().kafka(),
                    "pod", target.name(),
                    "container", target.job(),
                    "endpoint", "tcp-metrics",
                    "job", target.job()))
            .toList();
      }
    };

    private final String lost;

    Scraping(String lost) {
      this.lost = lost;
    }

    abstract List<Map<String, String>> targets(ClusterPlan plan);
  }

  @ParameterizedTest
  @EnumSource
  void raisesAlertForClusterWithLostServers(Scraping scraping) throws Exception {
    up(PRODUCTION, scraping, "zookeeper", scraping.lost);
    up(STAGING, scraping, "none", "");

    assertRaised(
        "ZooKeeperQuorumIncomplete",
        "warning",
        "Cluster production/kafka: 0 of 3 ZooKeeper servers respond",
        "The quorum is lost if fewer than 2 are left.");
  }

  @Test
  void raisesAlertForClusterWithoutController() throws Exception {
    for (ClusterPlan plan : List.of(PRODUCTION, STAGING)) {
      up(plan, Scraping.DISCOVERED, "none", "");
      for (Map<String, String> target : Scraping.DISCOVERED.targets(plan)) {
        if ("kafka-broker-0".equals(target.get("pod"))) {
          add(KafkaMetric.ACTIVE_CONTROLLERS.metric(), target, plan.equals(STAGING) ? ONE : ZERO);
        }
      }
    }

    assertRaised(
        "KafkaNoController",
        "critical",
        "Cluster production/kafka: no controller is elected",
        "Topics, leaders and groups can't change until there is one. Check that the ZooKeeper"
            + " servers or controllers have a quorum.");
  }

  @Test
  void raisesAlertWeekAfterCertificateWasDue() throws Exception {
    ClusterPlan secured =
        MonitoredClusters.plan(PRODUCTION.spec().toBuilder().security(security -> {}));
    Alert alert =
        new Alerts(secured)
            .all().stream()
                .filter(one -> one.name().equals("KafkaCertificateDue"))
                .findFirst()
                .orElseThrow();
    Map<String, String> labels = Map.of("cluster", "kafka", "namespace", "production");
    // The clock of the test begins at 0.
    add(JmxExporterRules.CERTIFICATE_DUE, with(labels, "owner", "old"), "-700000+0x80");
    add(JmxExporterRules.CERTIFICATE_DUE, with(labels, "owner", "recent"), "-500000+0x80");

    test(List.of(), Map.of(), List.of(sample(alert.expression(), "{owner=\"old\"}", -700_000)));
  }

  @ParameterizedTest
  @CsvSource({
    "-4000, -4000, 0, true",
    "-100, -4000, 0, false",
    "-4000, 0, 0, false",
    "-4000, -4000, 3, false"
  })
  void raisesAlertForDeploymentWithoutProgress(int began, int started, int moving, boolean isRaised)
      throws Exception {
    // The alert is evaluated after two hours, and the times are relative to that.
    Map<String, String> labels = Map.of("cluster", "kafka", "namespace", "production");
    add(JmxExporterRules.UNFINISHED, with(labels, "pod", "0"), (7_200 + began) + "+0x500");
    add(JmxExporterRules.UNFINISHED, with(labels, "pod", "1"), "0+0x500");
    add("process_start_time_seconds", labels, (7_200 + started) + "+0x500");
    add(JmxExporterRules.REASSIGNING, labels, moving + "+0x500");
    Map<String, Object> sample =
        new TreeMap<>(
            sample(
                "count(" + alert("KafkaDeploymentUnfinished").expression() + ") or vector(0)",
                "{}",
                isRaised ? 1 : 0));
    sample.put("eval_time", "2h");
    test(List.of(), Map.of(), List.of(sample));
  }

  @ParameterizedTest
  @CsvSource({"6000, 1", "7000, 0", "0, 0"})
  void raisesAlertForStaleSigningKeys(int since, int raised) throws Exception {
    ClusterPlan plan =
        MonitoredClusters.plan(
            PRODUCTION.spec().toBuilder()
                .security(security ->
                    security.listener(
                        "client",
                        listener ->
                            listener.oauth(provider ->
                                provider
                                    .issuer("a")
                                    .signingKeys("https://example.com/keys")
                                    .audience("kafka")))));
    Alert alert =
        new Alerts(plan)
            .all().stream()
                .filter(one -> one.name().equals("KafkaSigningKeysStale"))
                .findFirst()
                .orElseThrow();
    Map<String, String> labels = Map.of("cluster", "kafka", "namespace", "production");
    add(JmxExporterRules.STALE_KEYS, with(labels, "pod", "0"), since + "+0x500");
    add(JmxExporterRules.STALE_KEYS, with(labels, "pod", "1"), "0+0x500");
    Map<String, Object> sample =
        new TreeMap<>(sample("count(" + alert.expression() + ") or vector(0)", "{}", raised));
    sample.put("eval_time", "2h");

    test(List.of(), Map.of(), List.of(sample));
    assertThat(JmxExporterRules.of(plan).text().lines())
        .filteredOn(line -> line.contains("StaleSigningKeys"))
        .hasSize(2)
        .allMatch(line -> line.endsWith("# needs no restart"));
  }

  @Test
  void raisesAlertForThrottleWithoutMoves() throws Exception {
    for (ClusterPlan plan : List.of(PRODUCTION, STAGING)) {
      Map<String, String> labels =
          Map.of("cluster", "kafka", "namespace", plan.spec().namespaces().kafka());
      up(plan, Scraping.LISTED, "none", "");
      add(JmxExporterRules.THROTTLED, labels, ONE);
      add(JmxExporterRules.REASSIGNING, labels, plan.equals(STAGING) ? ONE : ZERO);
    }
    assertRaised(
        "KafkaThrottleRemains",
        "warning",
        "Cluster production/kafka: replication is throttled, though no partition moves",
        alert("KafkaThrottleRemains").remedy());
  }

  private static Alert alert(String name) {
    return new Alerts(PRODUCTION)
        .all().stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
  }

  /** Tests old series on a volume that lack the label {@code namespace}. */
  @Test
  void raisesAlertDespiteSeriesWithoutNamespace() throws Exception {
    up(PRODUCTION, Scraping.LISTED, "zookeeper", ZERO);
    up(STAGING, Scraping.LISTED, "none", "");
    upWithoutNamespace(ONE);

    assertRaised(
        "ZooKeeperQuorumIncomplete",
        "warning",
        "Cluster production/kafka: 0 of 3 ZooKeeper servers respond",
        "The quorum is lost if fewer than 2 are left.");
  }

  @Test
  void ignoresSeriesWithoutNamespace() throws Exception {
    up(PRODUCTION, Scraping.LISTED, "none", "");
    upWithoutNamespace(ZERO);

    test(List.of(PRODUCTION), Map.of(), List.of());
  }

  @Test
  void panelsShowOnlyTheirCluster() throws Exception {
    up(PRODUCTION, Scraping.DISCOVERED, "zookeeper", ZERO);
    up(STAGING, Scraping.DISCOVERED, "none", "");

    test(
        List.of(),
        Map.of(),
        List.of(
            sample(panel(PRODUCTION, "Servers up"), "{}", 0),
            sample(panel(STAGING, "Servers up"), "{}", 3)));
  }

  @Test
  void panelsShowSeriesWithoutNamespace() throws Exception {
    upWithoutNamespace(ONE);

    test(List.of(), Map.of(), List.of(sample(panel(PRODUCTION, "Brokers up"), "{}", 3)));
  }

  /**
   * Tests the panel for members of groups. The exporter has no members of groups with the consumer
   * protocol.
   */
  @Test
  void panelShowsMembersOfClassicGroups() throws Exception {
    String metric = "kafka_consumergroup_members";
    Map<String, String> labels = Map.of("cluster", "kafka", "namespace", "production");
    add(metric, with(labels, "consumergroup", "classic"), ONE);
    add(metric, with(labels, "consumergroup", "consumer"), ZERO);

    test(
        List.of(),
        Map.of(),
        List.of(
            sample(
                panel(PRODUCTION, "Members of classic groups"), "{consumergroup=\"classic\"}", 1)));
  }

  /** Adds the series {@code up} of all targets. Those of one job have other values. */
  private void up(ClusterPlan plan, Scraping scraping, String job, String values) {
    for (Map<String, String> target : scraping.targets(plan)) {
      add("up", target, job.equals(target.get("job")) ? values : ONE);
    }
  }

  private void upWithoutNamespace(String values) {
    for (Map<String, String> target : Scraping.LISTED.targets(PRODUCTION)) {
      target.remove("namespace");
      add("up", target, values);
    }
  }

  private void add(String metric, Map<String, String> labels, String values) {
    String selected =
        labels.entrySet().stream()
            .map(label -> label.getKey() + "=\"" + label.getValue() + "\"")
            .collect(Collectors.joining(",", "{", "}"));
    series.add(Map.of("series", metric + selected, "values", values));
  }

  private static Map<String, String> with(Map<String, String> labels, String name, String value) {
    Map<String, String> more = new TreeMap<>(labels);
    more.put(name, value);
    return more;
  }

  private static String panel(ClusterPlan plan, String title) {
    return ClusterDashboards.of(plan).stream()
        .flatMap(dashboard -> dashboard.panels().stream())
        .filter(panel -> panel.title().equals(title))
        .findFirst()
        .orElseThrow()
        .query();
  }

  private static Map<String, Object> sample(String query, String labels, int value) {
    return Map.of(
        "expr",
        query,
        "eval_time",
        END,
        "exp_samples",
        List.of(Map.of("labels", labels, "value", value)));
  }

  /**
   * Checks that the cluster in production has exactly this alert, and that the other one has none.
   */
  private void assertRaised(String alert, String severity, String summary, String description)
      throws Exception {
    Map<String, Object> raised =
        Map.of(
            "exp_labels",
            Map.of("severity", severity, "cluster", "kafka", "namespace", "production"),
            "exp_annotations",
            Map.of("summary", summary, "description", description));
    test(List.of(PRODUCTION, STAGING), Map.of(alert, List.of(raised)), List.of());
  }

  private void test(
      List<ClusterPlan> rules,
      Map<String, List<Map<String, Object>>> raised,
      List<Map<String, Object>> samples)
      throws IOException, InterruptedException {
    List<String> files = new ArrayList<>();
    List<Map<String, Object>> alerts = new ArrayList<>();
    for (ClusterPlan plan : rules) {
      String file = plan.spec().namespaces().kafka() + ".yml";
      Files.writeString(folder.resolve(file), Yaml.text(new Alerts(plan).groups()));
      files.add(file);
    }
    for (Alert alert : new Alerts(PRODUCTION).all()) {
      alerts.add(
          Map.of(
              "eval_time",
              END,
              "alertname",
              alert.name(),
              "exp_alerts",
              raised.getOrDefault(alert.name(), List.of())));
    }
    Map<String, Object> test =
        Map.of(
            "interval",
            "15s",
            "input_series",
            series,
            "alert_rule_test",
            rules.isEmpty() ? List.of() : alerts,
            "promql_expr_test",
            samples);
    Promtool.test(
        Files.writeString(
            folder.resolve("test.yml"),
            Yaml.text(Map.of("rule_files", files, "tests", List.of(test)))));
  }
}
