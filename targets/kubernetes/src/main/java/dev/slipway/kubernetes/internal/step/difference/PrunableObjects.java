package dev.slipway.kubernetes.internal.step.difference;

import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.step.apply.UnusedVolumes;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds existing objects that are missing in the plan and aren't being deleted yet. Volumes of
 * removed brokers are included only if the options allow it. {@link UnusedVolumes} checks before
 * their deletion whether they are empty.
 */
public final class PrunableObjects {
  private PrunableObjects() {}

  /**
   * Returns the objects that can be deleted.
   *
   * @param contributed existing objects of kinds that only exposures and meshes define
   * @param emptied volumes of removed brokers, if they may be deleted
   */
  static List<HasMetadata> of(
      RenderedPlan rendered,
      ExistingObjects observed,
      List<HasMetadata> contributed,
      List<PersistentVolumeClaim> emptied) {
    Set<String> wanted =
        rendered.objects().stream().map(Ownership::named).collect(Collectors.toSet());
    return Stream.<Stream<? extends HasMetadata>>of(
            observed.light(),
            observed.all(StatefulSet.class).filter(Ownership::isMonitoring),
            emptied.stream(),
            contributed.stream())
        .<HasMetadata>flatMap(objects -> objects)
        .filter(object -> !wanted.contains(Ownership.named(object)) && !Ownership.isCopy(object))
        .filter(object -> object.getMetadata().getDeletionTimestamp() == null)
        .toList();
  }
}
