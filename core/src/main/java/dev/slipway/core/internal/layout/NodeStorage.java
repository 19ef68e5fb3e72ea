package dev.slipway.core.internal.layout;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.NodeRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The meaning of {@linkplain StorageSpec#unspecified() unspecified storage} on Kubernetes. In a
 * plan, it stands for the default volumes. So a target first {@linkplain #resolve names} the
 * storage of existing nodes that have another one.
 */
public final class NodeStorage {
  private static final StorageSpec OF_BROKERS =
      new StorageSpec.Persistent(DataSize.gibibytes(8), Optional.empty());

  private static final StorageSpec OF_QUORUM =
      new StorageSpec.Persistent(DataSize.gibibytes(2), Optional.empty());

  private NodeStorage() {}

  /** Returns the storage that a plan for Kubernetes gives to nodes. It is never unspecified. */
  public static StorageSpec of(NodeSpec nodes) {
    return isNamed(nodes) ? nodes.storage() : byDefault(nodes);
  }

  /** Returns nodes with the storage that a plan for Kubernetes gives to them. */
  public static NodeSpec withDefault(NodeSpec nodes) {
    if (isNamed(nodes)) {
      return nodes;
    }
    if (nodes instanceof KafkaSpec brokers) {
      return brokers.toBuilder().storage(of(nodes)).build();
    }
    return nodes instanceof KraftSpec controllers
        ? controllers.toBuilder().storage(of(nodes)).build()
        : ((ZooKeeperSpec) nodes).toBuilder().storage(of(nodes)).build();
  }

  /** Returns the roles of the nodes whose storage is unspecified. */
  public static List<NodeRole> unspecified(ClusterSpec spec) {
    return Stream.of(NodeRole.values())
        .filter(role -> NodeLayout.nodes(spec, role).filter(nodes -> !isNamed(nodes)).isPresent())
        .toList();
  }

  /**
   * Returns a specification with which existing nodes keep their storage. Named storage stays as it
   * is. For other nodes, the first of the three sources that knows them decides. Their storage
   * stays unspecified if no source knows them, or if they have the default volumes and the stored
   * specification doesn't name these.
   *
   * @param running the storage in the existing StatefulSets or node pools
   * @param stored the deployed specification. A StatefulSet is missing while a node is stopped, and
   *     while its templates are replaced.
   * @param retained the storage of the claims that a deleted cluster has left
   */
  public static ClusterSpec resolve(
      ClusterSpec spec,
      Map<NodeRole, StorageSpec> running,
      Optional<ClusterSpec> stored,
      Map<NodeRole, StorageSpec> retained) {
    return named(
        spec,
        role -> {
          Optional<NodeSpec> former = stored.flatMap(deployed -> NodeLayout.nodes(deployed, role));
          StorageSpec standard = byDefault(NodeLayout.nodes(spec, role).orElseThrow());
          return Optional.ofNullable(running.get(role))
              .or(() -> former.map(NodeStorage::of))
              .or(() -> Optional.ofNullable(retained.get(role)))
              .filter(existing ->
                  !existing.equals(standard) || former.filter(NodeStorage::isNamed).isPresent());
        });
  }

  /** Returns a specification whose nodes have no volumes, unless it names their storage. */
  public static ClusterSpec ephemeralByDefault(ClusterSpec spec) {
    return named(spec, role -> Optional.of(StorageSpec.ephemeral()));
  }

  private static ClusterSpec named(
      ClusterSpec spec, Function<NodeRole, Optional<StorageSpec>> storage) {
    ClusterSpec named = spec;
    for (NodeRole role : unspecified(spec)) {
      Optional<StorageSpec> found = storage.apply(role);
      if (found.isPresent()) {
        named = with(named, role, found.get());
      }
    }
    return named;
  }

  private static ClusterSpec with(ClusterSpec spec, NodeRole role, StorageSpec storage) {
    NodeSpec nodes = NodeLayout.nodes(spec, role).orElseThrow();
    ClusterSpec.Builder copy = spec.toBuilder();
    if (nodes instanceof KafkaSpec brokers) {
      return copy.kafka(brokers.toBuilder().storage(storage).build()).build();
    }
    if (nodes instanceof ZooKeeperSpec servers) {
      return copy.quorum(servers.toBuilder().storage(storage).build()).build();
    }
    KraftSpec controllers = ((KraftSpec) nodes).toBuilder().storage(storage).build();
    return spec.quorum() instanceof KraftSpec
        ? copy.quorum(controllers).build()
        : copy.migration(new MigrationSpec(controllers, spec.migration().orElseThrow().phase()))
            .build();
  }

  private static StorageSpec byDefault(NodeSpec nodes) {
    return nodes instanceof KafkaSpec ? OF_BROKERS : OF_QUORUM;
  }

  private static boolean isNamed(NodeSpec nodes) {
    return !(nodes.storage() instanceof StorageSpec.Unspecified);
  }
}
