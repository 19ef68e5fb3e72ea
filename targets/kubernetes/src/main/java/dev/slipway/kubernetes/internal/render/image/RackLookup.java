package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.internal.layout.Racks;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.spi.WorkloadContribution.Variable;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Gives a broker the rack of its Kubernetes node when it starts, without a request to the API
 * server. It takes the first of: the label of its pod, which Kubernetes copies from the node; its
 * node's line in {@link #FILE}; the rack of its last start.
 *
 * @see <a href="https://github.com/kubernetes/enhancements/issues/4742">KEP-4742: topology labels
 *     of nodes in the downward API</a>
 */
public final class RackLookup {
  /**
   * The name of the file with a line of name and rack for each Kubernetes node. It is not rendered.
   */
  public static final String FILE = "racks";

  private static final Set<String> COPIED_LABELS =
      Set.of(Racks.ZONE, "topology.kubernetes.io/region");

  private static final String SCRIPT =
      """
      trap exit TERM
      rack=${NODE_RACK:-} last=%s/slipway-rack
      until [ -n "$rack" ]; do
        rack=$(sed -n "s/^$NODE_NAME //p" %s 2>/dev/null || true)
        [ -n "$rack" ] || [ ! -s "$last" ] || rack=$(<"$last")
        [ -n "$rack" ] || { echo "ERROR The rack of node $NODE_NAME is unknown: waiting for deploy or maintain"; sleep 2; }
      done
      trap - TERM
      echo "$rack" >"$last"
      set -- "$@" --override "broker.rack=$rack\"\
      """;

  private RackLookup() {}

  /**
   * Checks whether the API server copies a label from nodes to their pods, unless that is turned
   * off.
   */
  public static boolean isCopied(String label, ServerVersion version) {
    return COPIED_LABELS.contains(label) && version.atLeast(1, 35);
  }

  /** Returns the label with the racks; empty if these nodes have none. */
  public static Optional<String> label(Workload workload) {
    return workload
        .cluster()
        .spec()
        .kafka()
        .rackLabel()
        .filter(label -> workload.role() == NodeRole.BROKER);
  }

  static Map<String, Variable.Field> fields(String label) {
    Map<String, Variable.Field> fields =
        new TreeMap<>(Map.of("NODE_NAME", new Variable.Field("spec.nodeName")));
    if (COPIED_LABELS.contains(label)) {
      fields.put("NODE_RACK", new Variable.Field("metadata.labels['" + label + "']"));
    }
    return fields;
  }

  static String commands(Workload workload) {
    return SCRIPT.formatted(workload.mount(), ContainerLayout.CONFIG_FOLDER + "/" + FILE);
  }
}
