package dev.slipway.embedded.internal.reuse;

import dev.slipway.embedded.internal.process.NodeDescriptor;
import dev.slipway.embedded.internal.process.ProtocolLine;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The description of a reused cluster, which the JVM that launched it leaves for later JVMs.
 *
 * @param name the name of the cluster
 * @param folder the folder of configuration, logs and data of its nodes
 * @param pid the id of the process that hosts them
 * @param since the time of its launch
 * @param ports the ports that were chosen for it
 * @param nodes its nodes
 * @param client the settings of a client of its first listener
 * @param hasWarnings whether its plan has warnings
 */
public record ReusedClusterInfo(
    String name,
    Path folder,
    long pid,
    Instant since,
    List<Integer> ports,
    List<NodeDescriptor> nodes,
    Map<String, String> client,
    boolean hasWarnings) {
  public ReusedClusterInfo {
    ports = List.copyOf(ports);
    nodes = List.copyOf(nodes);
    client = new LinkedHashMap<>(client);
  }

  /** Returns the description as texts. The child JVM stores them without reading them. */
  public List<String> fields() {
    List<String> settings = new ArrayList<>();
    client.forEach((key, value) -> settings.addAll(List.of(key, value)));
    return List.of(
        name,
        folder.toString(),
        Long.toString(pid),
        Long.toString(since.toEpochMilli()),
        ProtocolLine.of(ports.stream().map(String::valueOf).toArray(String[]::new)),
        ProtocolLine.of(nodes.stream().map(NodeDescriptor::line).toArray(String[]::new)),
        ProtocolLine.of(settings.toArray(String[]::new)),
        Boolean.toString(hasWarnings));
  }

  /** Reads a description from the texts of {@link #fields()}. */
  public static ReusedClusterInfo of(List<String> fields) {
    Map<String, String> client = new LinkedHashMap<>();
    List<String> settings = ProtocolLine.fields(fields.get(6));
    for (int i = 0; i + 1 < settings.size(); i += 2) {
      client.put(settings.get(i), settings.get(i + 1));
    }
    return new ReusedClusterInfo(
        fields.get(0),
        Path.of(fields.get(1)),
        Long.parseLong(fields.get(2)),
        Instant.ofEpochMilli(Long.parseLong(fields.get(3))),
        ProtocolLine.fields(fields.get(4)).stream().map(Integer::valueOf).toList(),
        ProtocolLine.fields(fields.get(5)).stream().map(NodeDescriptor::of).toList(),
        client,
        // Clusters of earlier versions lack this field.
        fields.size() > 7 && Boolean.parseBoolean(fields.get(7)));
  }
}
