package dev.slipway.monitoring.internal;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A Grafana dashboard.
 *
 * @param name the name of the dashboard in file names
 * @param title the title of the dashboard
 * @param panels its panels, two in a row
 */
record Dashboard(String name, String title, List<Panel> panels) {
  private static final int WIDTH = 12;
  private static final int HEIGHT = 8;
  private static final String SOURCE = "datasource";

  /**
   * Returns the dashboard in Grafana's JSON model.
   *
   * @param cluster the cluster's name
   * @param namespace the namespace of its brokers
   * @see <a
   *     href="https://grafana.com/docs/grafana/latest/dashboards/build-dashboards/view-dashboard-json-model/">Grafana:
   *     JSON model</a>
   */
  Map<String, Object> model(String cluster, String namespace) {
    Map<String, Object> model = new LinkedHashMap<>();
    model.put("uid", uid(namespace + "/" + cluster + "/" + name));
    model.put("title", title + ": " + namespace + "/" + cluster);
    model.put("tags", List.of("kafka", "slipway"));
    model.put("schemaVersion", 39);
    model.put("editable", true);
    model.put("refresh", "30s");
    model.put("time", Map.of("from", "now-1h", "to", "now"));
    Map<String, Object> source = new LinkedHashMap<>();
    source.put("name", SOURCE);
    source.put("label", "Prometheus");
    source.put("type", "datasource");
    source.put("query", "prometheus");
    model.put("templating", Map.of("list", List.of(source)));
    List<Map<String, Object>> drawn = new ArrayList<>();
    for (Panel panel : panels) {
      drawn.add(panel(panel, drawn.size()));
    }
    model.put("panels", drawn);
    return model;
  }

  /** Returns an id that is the same for each rendering. It has 36 characters; Grafana allows 40. */
  private static String uid(String path) {
    return UUID.nameUUIDFromBytes(path.getBytes(StandardCharsets.UTF_8)).toString();
  }

  private static Map<String, Object> panel(Panel panel, int place) {
    Map<String, Object> source = new LinkedHashMap<>();
    source.put("type", "prometheus");
    source.put("uid", "${" + SOURCE + "}");
    Map<String, Object> position = new LinkedHashMap<>();
    position.put("x", place % 2 * WIDTH);
    position.put("y", place / 2 * HEIGHT);
    position.put("w", WIDTH);
    position.put("h", HEIGHT);
    Map<String, Object> target = new LinkedHashMap<>();
    target.put("refId", "A");
    target.put("expr", panel.query());
    target.put("legendFormat", panel.legend());
    Map<String, Object> drawn = new LinkedHashMap<>();
    drawn.put("id", place + 1);
    drawn.put("type", "timeseries");
    drawn.put("title", panel.title());
    drawn.put("datasource", source);
    drawn.put("gridPos", position);
    drawn.put("fieldConfig", Map.of("defaults", Map.of("unit", panel.unit(), "min", 0)));
    drawn.put("targets", List.of(target));
    return drawn;
  }
}
