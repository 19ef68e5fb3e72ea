package dev.slipway.embedded.internal.process;

import dev.slipway.core.plan.NodeRole;
import java.nio.file.Path;
import java.util.List;

/**
 * The description of a node for the child JVM that hosts it, and for other JVMs that use the child.
 */
public record NodeDescriptor(
    String name, NodeRole role, int id, NodeProcess.Kind kind, Path config, Path log) {
  /** Returns the description as one line. */
  public String line() {
    return ProtocolLine.of(
        name, role.name(), Integer.toString(id), kind.name(), config.toString(), log.toString());
  }

  /** Reads the description from the result of {@link #line()}. */
  public static NodeDescriptor of(String line) {
    List<String> fields = ProtocolLine.fields(line);
    return new NodeDescriptor(
        fields.get(0),
        NodeRole.valueOf(fields.get(1)),
        Integer.parseInt(fields.get(2)),
        NodeProcess.Kind.valueOf(fields.get(3)),
        Path.of(fields.get(4)),
        Path.of(fields.get(5)));
  }
}
