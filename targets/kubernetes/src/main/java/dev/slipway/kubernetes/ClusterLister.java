package dev.slipway.kubernetes;

import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.render.origin.StateLocation;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds clusters by their state ConfigMaps. */
final class ClusterLister {
  private ClusterLister() {}

  /** Lists the clusters of a namespace, or of all. */
  static List<ManagedCluster> list(TargetContext target, Optional<String> namespace) {
    var maps = target.client().configMaps();

    return PagedList.of(
            (namespace.isPresent() ? maps.inNamespace(namespace.get()) : maps.inAnyNamespace())
                .withLabel(InternalLabels.MANAGED_BY, InternalLabels.SLIPWAY),
            page ->
                page.stream()
                    .filter(ClusterLister::isState)
                    .flatMap(state -> of(state, target).stream())
                    .toList())
        .stream()
        .sorted(Comparator.comparing(ManagedCluster::namespace).thenComparing(ManagedCluster::name))
        .toList();
  }

  private static String name(ConfigMap map) {
    return map.getMetadata().getLabels().getOrDefault(InternalLabels.INSTANCE, "");
  }

  private static boolean isState(ConfigMap map) {
    return map.getMetadata().getName().equals(OwnerObject.name(name(map)))
        && map.getData() != null
        && map.getData().containsKey(OwnerObject.FORM);
  }

  /** Returns the cluster of a state ConfigMap; empty if the ConfigMap is a copy. */
  private static Optional<ManagedCluster> of(ConfigMap state, TargetContext target) {
    try {
      return Optional.of(
          with(
              StateCodec.read(state)
                  .maskedSpec(target.providers().json())
                  .map(spec -> spec.kafka().version()),
              state));
    } catch (ApplyException e) {
      if (e.code() == FailureCode.NEWER_STATE) {
        return Optional.of(with(Optional.empty(), state));
      }
      if (e.code() != StateLocation.COPY) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private static ManagedCluster with(Optional<String> version, ConfigMap state) {
    return new ManagedCluster(
        name(state),
        state.getMetadata().getNamespace(),
        version,
        StateCodec.read(state).isUnfinished());
  }
}
