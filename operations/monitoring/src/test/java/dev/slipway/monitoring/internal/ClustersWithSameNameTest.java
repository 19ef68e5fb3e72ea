package dev.slipway.monitoring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.plan.ClusterPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that a shared Prometheus or Grafana keeps clusters apart that have the same name in
 * different namespaces.
 */
class ClustersWithSameNameTest {
  private static final Pattern SELECTOR = Pattern.compile("\\{([^}]*)}");
  private static final int MAX_UID_LENGTH = 40;

  private static final ClusterPlan TWO_NAMESPACES =
      MonitoredClusters.of("orders", NamespacesSpec.of("keepers", "production"));

  @Test
  void everyAlertSelectsByNamespace() {
    List<Alert> alerts = new Alerts(TWO_NAMESPACES).all();

    assertThat(alerts).hasSizeGreaterThan(5);
    for (Alert alert : alerts) {
      String namespace = alert.name().startsWith("ZooKeeper") ? "keepers" : "production";
      assertThat(selectors(alert.expression()))
          .as(alert.name())
          .isNotEmpty()
          .allMatch(
              labels -> labels.startsWith("cluster=\"orders\",namespace=\"" + namespace + "\""));
    }
  }

  @Test
  void everyPanelSelectsByNamespace() {
    List<Dashboard> dashboards = ClusterDashboards.of(TWO_NAMESPACES);

    assertThat(dashboards).hasSize(3);
    for (Dashboard dashboard : dashboards) {
      String namespace = dashboard.name().equals("zookeeper") ? "keepers" : "production";
      for (Panel panel : dashboard.panels()) {
        assertThat(selectors(panel.query()))
            .as(panel.title())
            .isNotEmpty()
            .allMatch(labels ->
                labels.startsWith("cluster=\"orders\",namespace=~\"" + namespace + "|\""));
      }
    }
  }

  private static List<String> selectors(String query) {
    return SELECTOR.matcher(query).results().map((MatchResult found) -> found.group(1)).toList();
  }

  @Test
  void dashboardsHaveUniqueNames() throws IOException {
    List<String> files = new ArrayList<>();
    List<String> uids = new ArrayList<>();
    List<String> titles = new ArrayList<>();
    List<ClusterPlan> plans =
        Stream.of("production", "staging", "a", "a-b")
            .flatMap(namespace ->
                Stream.of("c", "b-c", "orders-of-all-european-markets")
                    .map(name -> MonitoredClusters.of(name, NamespacesSpec.single(namespace))))
            .toList();
    for (ClusterPlan plan : plans) {
      for (Map.Entry<String, String> file : ClusterDashboards.files(plan).entrySet()) {
        JsonNode model = new ObjectMapper().readTree(file.getValue());
        files.add(file.getKey());
        uids.add(model.path("uid").textValue());
        titles.add(model.path("title").textValue());
      }
    }

    assertThat(files)
        .hasSize(3 * plans.size())
        .doesNotHaveDuplicates()
        .allMatch(name -> name.matches("[-a-z.]+\\.json"));
    assertThat(titles).doesNotHaveDuplicates();
    assertThat(uids)
        .doesNotHaveDuplicates()
        .allMatch(uid -> uid.length() <= MAX_UID_LENGTH && uid.matches("[-a-zA-Z0-9_]+"));
  }

  /**
   * Tests the UID of a dashboard. It must not change between runs, so that links to the dashboard
   * stay valid.
   */
  @Test
  void dashboardsKeepTheirUid() {
    assertThat(new Dashboard("kafka", "Kafka", List.of()).model("orders", "production"))
        .containsEntry("uid", "103beaca-40a0-31e5-bc51-2e2bde057eae")
        .containsEntry("title", "Kafka: production/orders");
  }
}
