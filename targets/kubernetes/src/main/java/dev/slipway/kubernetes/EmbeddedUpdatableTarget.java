package dev.slipway.kubernetes;

import dev.slipway.core.internal.update.UpdatableCluster;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.core.target.ClusterStatus;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.engine.EmbeddedUpdate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** The target of {@link UpdatableTarget#embedded}. */
record EmbeddedUpdatableTarget(UpdatableCluster cluster) implements UpdatableTarget {

  @Override
  public Changes update(
      String name,
      String namespace,
      UnaryOperator<ClusterSpec> change,
      Risk.Kind... acceptedRisks) {
    return EmbeddedUpdate.update(
            cluster,
            ClusterRef.existing(name, namespace),
            change,
            Set.copyOf(List.of(acceptedRisks)))
        .toChanges();
  }

  @Override
  public void deleteTopics(String name, String namespace, Collection<String> topics) {
    EmbeddedUpdate.deleteTopics(
        cluster, ClusterRef.existing(name, namespace), new TreeSet<>(topics));
  }

  @Override
  public ManagedClusterStatus status(String name, String namespace) {
    List<ManagedClusterStatus.Node> nodes =
        EmbeddedUpdate.status(cluster, ClusterRef.existing(name, namespace)).nodes().stream()
            .map(EmbeddedUpdatableTarget::node)
            .toList();
    return new ManagedClusterStatus(
        name,
        namespace,
        nodes.stream().allMatch(ManagedClusterStatus.Node::ready)
            ? ManagedClusterStatus.Phase.READY
            : ManagedClusterStatus.Phase.DEGRADED,
        nodes,
        Optional.empty(),
        List.of(),
        Optional.empty());
  }

  private static ManagedClusterStatus.Node node(ClusterStatus.NodeStatus status) {
    String reason =
        status.problem().isEmpty() && status.state() != ClusterNode.State.RUNNING
            ? status.state().name().toLowerCase(Locale.ROOT)
            : status.problem();
    return new ManagedClusterStatus.Node(
        status.node().name(), status.node().role(), reason.isEmpty(), reason);
  }
}
