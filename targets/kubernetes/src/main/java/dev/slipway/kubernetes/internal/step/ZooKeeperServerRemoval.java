package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The removal of ZooKeeper servers. They run until the others have restarted without them. If they
 * ended earlier, the others would count them as failed.
 *
 * @param set the planned StatefulSet; empty if no server is removed
 * @param there the existing number of servers
 */
public record ZooKeeperServerRemoval(Optional<HasMetadata> set, int there) {
  static ZooKeeperServerRemoval of(Difference difference) {
    return difference
        .rendered()
        .set(NodeRole.ZOOKEEPER)
        .flatMap(wanted ->
            difference
                .observed()
                .like(wanted)
                .map(StatefulSet.class::cast)
                .map(set -> set.getSpec().getReplicas())
                .filter(there -> there > wanted.getSpec().getReplicas())
                .map(there ->
                    new ZooKeeperServerRemoval(
                        difference.of(Kind.WORKLOADS).stream()
                            .filter(
                                object -> Ownership.named(object).equals(Ownership.named(wanted)))
                            .findFirst(),
                        there)))
        .orElse(new ZooKeeperServerRemoval(Optional.empty(), 0));
  }

  /** Returns the workloads in the form in which all existing servers go on running. */
  List<HasMetadata> kept(Collection<HasMetadata> workloads) {
    return workloads.stream()
        .map(object ->
            set.filter(object::equals).isEmpty()
                ? object
                : new StatefulSetBuilder((StatefulSet) object)
                    .editSpec()
                    .withReplicas(there)
                    .endSpec()
                    .build())
        .toList();
  }

  /** Returns the names of the pods that are removed. */
  List<String> pods() {
    return set.map(StatefulSet.class::cast).stream()
        .flatMap(wanted ->
            IntStream.range(wanted.getSpec().getReplicas(), there)
                .mapToObj(ordinal -> wanted.getMetadata().getName() + "-" + ordinal))
        .toList();
  }
}
