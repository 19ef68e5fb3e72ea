package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.observe.ContributedObjects;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.ClusterClaims;
import dev.slipway.kubernetes.internal.call.session.NameList;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.manifest.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Removes the quorum that a cluster doesn't need after a migration to KRaft or its rollback.
 * Objects in the brokers' namespace are left to {@link RemoveObsoleteObjects}.
 *
 * @param stored the specification with both quorums
 */
record QuorumRemoval(DeployContext context, ClusterSpec stored) {
  private static final Duration INTERVAL = Duration.ofMillis(200);

  void stopControllers() {
    stop(NodeRole.CONTROLLER, stored.namespaces().kafka());
  }

  void deleteVolumesOfControllers() {
    delete(PersistentVolumeClaim.class, NodeRole.CONTROLLER, stored.namespaces().kafka());
  }

  void removeZooKeeper() {
    if (!(stored.quorum() instanceof ZooKeeperSpec)) {
      return;
    }
    String namespace = stored.namespaces().zookeeper();
    stop(NodeRole.ZOOKEEPER, namespace);
    if (!namespace.equals(stored.namespaces().kafka())) {
      KubernetesClient client = context.client();
      Stream.concat(
              ExistingObjects.read(
                      client,
                      context.requests(),
                      context.target().version(),
                      stored.name(),
                      List.of(namespace))
                  .light(),
              ContributedObjects.read(
                  context.target().providers(),
                  client,
                  stored.name(),
                  List.of(namespace),
                  List.of(stored))
                  .stream())
          .filter(object ->
              namespace.equals(object.getMetadata().getNamespace())
                  && !Ownership.isAlias(object)
                  && !Ownership.isCopy(object))
          .forEach(context.writer()::delete);
    }
    context
        .tracker()
        .report(
            "migration",
            "ZooKeeper is removed; its volumes in namespace " + namespace + " are kept");
  }

  private void stop(NodeRole role, String namespace) {
    delete(StatefulSet.class, role, namespace);
    delete(Pod.class, role, namespace);
  }

  /**
   * Deletes the objects of a role until none is left. A StatefulSet may create a pod while it is
   * deleted.
   */
  private <T extends HasMetadata> void delete(Class<T> kind, NodeRole role, String namespace) {
    var objects =
        context
            .client()
            .resources(kind)
            .inNamespace(namespace)
            .withLabels(Ownership.selector(stored.name()))
            .withLabel(Labels.COMPONENT, NodeLayout.of(stored, role).component());
    List<T> left =
        context
            .tracker()
            .deadline()
            .poll(
                INTERVAL,
                () -> {
                  List<T> there =
                      objects.list().getItems().stream()
                          .filter(object ->
                              !(object instanceof PersistentVolumeClaim claim)
                                  || ClusterClaims.isOfNodes(stored, claim))
                          .toList();
                  // Kafka needs none of the data of these nodes, and has no controller during a
                  // rollback.
                  there.forEach(object -> context.writer().delete(object, 1));
                  return there;
                },
                List::isEmpty);
    if (!left.isEmpty()) {
      throw new NotReadyException(
          FailureCode.TIMED_OUT,
          "Cluster '"
              + stored.name()
              + "': the deletion of "
              + NameList.of(left.stream().map(Ownership::named).toList())
              + " did not finish in time\n  fix: deploy again to continue",
          List.of());
    }
  }
}
