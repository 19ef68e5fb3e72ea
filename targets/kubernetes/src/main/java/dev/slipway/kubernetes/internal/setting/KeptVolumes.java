package dev.slipway.kubernetes.internal.setting;

import dev.slipway.core.internal.text.CompressedText;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.observe.FactsReader;
import dev.slipway.kubernetes.internal.planning.RenderedPlan;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.internal.session.PodNames;
import dev.slipway.kubernetes.internal.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.write.SpecifiedValues;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the {@link SpecifiedValues} of a cluster on a claim that its deletion keeps. They take the
 * place of the stored specification, until the next deployment has stored its own.
 */
public final class KeptVolumes {

  private static final String ANNOTATION = "slipway.dev/specified-values";

  /** The length above which nothing is stored. All annotations together hold 256 KiB. */
  private static final int MAX_LENGTH = 200 * 1024;

  private KeptVolumes() {}

  /** Stores the values of a plan. Without them, the next deployment shortens no retention. */
  public static void record(KubernetesWriter writer, ClusterPlan plan, ExistingObjects observed) {
    String text = CompressedText.encode(String.join(" ", SpecifiedValues.of(plan).words()));
    List<String> brokers = PodNames.nodes(plan, NodeRole.BROKER);
    observed
        .all(PersistentVolumeClaim.class)
        .filter(claim -> !claim.isMarkedForDeletion() && text.length() <= MAX_LENGTH)
        .filter(
            claim ->
                brokers.stream()
                    .anyMatch(node -> PodNames.isClaimOf(claim.getMetadata().getName(), node)))
        .findFirst()
        .ifPresent(claim -> write(writer, claim, text));
  }

  /** Returns the values of the deleted cluster; empty if no claim has them. */
  public static Optional<SpecifiedValues> read(ExistingObjects observed) {
    Optional<String> text =
        annotated(observed)
            .map(claim -> claim.getMetadata().getAnnotations().get(ANNOTATION))
            .findFirst();
    try {
      return text.isEmpty()
          ? Optional.empty()
          : Optional.of(
              SpecifiedValues.of(List.of(CompressedText.decode(text.get()).split(" ", -1))));
    } catch (IOException | IllegalArgumentException damaged) {
      return Optional.empty();
    }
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
      DeploymentAnnotations annotations) {
    read(observed)
        .ifPresent(
            deleted -> {
              Set<String> leftOut = new TreeSet<>(deleted.ofBrokers().keySet());
              leftOut.addAll(SpecifiedValues.of(next.plan()).ofBrokers().keySet());
              leftOut.removeAll(new PlannedSettings(next).all().keySet());
              annotations.add(AnnotationKey.REMOVED_SETTINGS, leftOut);
            });
    annotated(observed).forEach(claim -> write(writer, claim, null));
  }

  private static Stream<PersistentVolumeClaim> annotated(ExistingObjects observed) {
    return observed
        .all(PersistentVolumeClaim.class)
        .filter(claim -> claim.getMetadata().getAnnotations().containsKey(ANNOTATION));
  }

  private static void write(
      KubernetesWriter writer, PersistentVolumeClaim claim, @Nullable String text) {
    try {
      writer.mergeUnrendered(
          claim,
          Map.of("metadata", Map.of("annotations", Collections.singletonMap(ANNOTATION, text))));
    } catch (KubernetesClientException e) {
      // An account needs no permission to patch claims.
      FactsReader.requireForbidden(e);
    }
  }
}
