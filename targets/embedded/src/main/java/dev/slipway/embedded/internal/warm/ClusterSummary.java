package dev.slipway.embedded.internal.warm;

import dev.slipway.embedded.internal.process.NodeDescriptor;
import dev.slipway.embedded.internal.process.ProtocolLine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The facts with which a run uses a cluster of the warm server without planning it. The server
 * keeps them as texts, in which it replaces the folder and the ports.
 *
 * @param client the settings of a client of the first listener
 * @param hasWarnings whether the plan has warnings
 */
public record ClusterSummary(
    List<NodeDescriptor> nodes, Map<String, String> client, boolean hasWarnings) {
  public ClusterSummary {
    nodes = List.copyOf(nodes);
    client = new LinkedHashMap<>(client);
  }

  public List<String> fields() {
    List<String> settings = new ArrayList<>();
    client.forEach((key, value) -> settings.addAll(List.of(key, value)));
    List<String> fields = new ArrayList<>();
    fields.add(Boolean.toString(hasWarnings));
    fields.add(ProtocolLine.of(settings.toArray(String[]::new)));
    nodes.forEach(node -> fields.add(node.line()));
    return fields;
  }

  /** Reads the result of {@link #fields()}. */
  public static ClusterSummary of(List<String> fields) {
    Map<String, String> client = new LinkedHashMap<>();
    List<String> settings = ProtocolLine.fields(fields.get(1));
    for (int i = 0; i + 1 < settings.size(); i += 2) {
      client.put(settings.get(i), settings.get(i + 1));
    }
    List<NodeDescriptor> nodes = new ArrayList<>();
    for (String line : fields.subList(2, fields.size())) {
      nodes.add(NodeDescriptor.of(line));
    }
    return new ClusterSummary(nodes, client, Boolean.parseBoolean(fields.get(0)));
  }
}
