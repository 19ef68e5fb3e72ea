package dev.slipway.kubernetes.internal.step.setting;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.KeptValues;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.call.write.SpecifiedValues;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Stores the {@link SpecifiedValues} of a cluster on a claim that its deletion keeps. They take the
 * place of the stored specification, until the next deployment has stored its own.
 */
public final class KeptVolumes {

  private KeptVolumes() {}

  /** Stores the values of a plan. Without them, the next deployment shortens no retention. */
  public static void record(KubernetesWriter writer, ClusterPlan plan, ExistingObjects observed) {
    List<String> brokers = PodNames.nodes(plan, NodeRole.BROKER);
    observed
        .all(PersistentVolumeClaim.class)
        .filter(claim -> !claim.isMarkedForDeletion())
        .filter(claim ->
            brokers.stream()
                .anyMatch(node -> PodNames.isClaimOf(claim.getMetadata().getName(), node)))
        .findFirst()
        .ifPresent(claim ->
            SpecifiedValues.of(plan)
                .toKept()
                .patch()
                .ifPresent(patch -> write(writer, claim, patch)));
  }

  /** Returns the values of the deleted cluster; empty if no claim has them. */
  public static Optional<SpecifiedValues> read(ExistingObjects observed) {
    return annotated(observed).findFirst().flatMap(KeptValues::read).map(SpecifiedValues::ofKept);
  }

  /**
   * Removes the values, since a specification is stored again. The deletion may have kept dynamic
   * settings. So the defaults that either specification has, and the new files lack, are recorded
   * for their removal.
   */
  public static void forget(
      KubernetesWriter writer,
      ExistingObjects observed,
      RenderedPlan next,
      StateStore annotations) {
    read(observed)
        .ifPresent(deleted -> {
          Set<String> leftOut = new TreeSet<>(deleted.ofBrokers().keySet());
          leftOut.addAll(SpecifiedValues.of(next.plan()).ofBrokers().keySet());
          leftOut.removeAll(new PlannedSettings(next).all().keySet());
          annotations.add(StateField.REMOVED_SETTINGS, leftOut);
        });
    annotated(observed).forEach(claim -> write(writer, claim, KeptValues.removal()));
  }

  private static Stream<PersistentVolumeClaim> annotated(ExistingObjects observed) {
    return observed.all(PersistentVolumeClaim.class).filter(KeptValues::isStoredOn);
  }

  private static void write(
      KubernetesWriter writer, PersistentVolumeClaim claim, Map<String, ?> patch) {
    try {
      writer.mergeUnrendered(claim, patch);
    } catch (KubernetesClientException e) {
      // An account needs no permission to patch claims.
      FactsReader.requireForbidden(e);
    }
  }
}
