package dev.slipway.kubernetes.internal.step.apply;

import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.call.state.Unfinished;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the claims that other storage replaces, since they were never bound and hold no data. An
 * existing StatefulSet has to go with them, so it must have no other claims and no scheduled pod,
 * unless its nodes {@linkplain VolumeMoves move}.
 */
public final class UnboundClaims {

  private UnboundClaims() {}

  /**
   * Returns the StatefulSets, pods and claims to delete, in this order for each StatefulSet.
   *
   * @param moves checks whether the nodes of a StatefulSet have begun to move to other volumes
   */
  public static List<HasMetadata> replaced(
      Stream<StatefulSet> wanted, ExistingObjects observed, Predicate<StatefulSet> moves) {
    return wanted.flatMap(set -> replaced(set, observed, moves.test(set)).stream()).toList();
  }

  private static List<HasMetadata> replaced(
      StatefulSet wanted, ExistingObjects observed, boolean moves) {
    List<PersistentVolumeClaim> planned = VolumeExpansion.templates(wanted.getSpec());
    // Nodes without volumes would start empty beside the data of others.
    if (planned.isEmpty()
        && !observed.all(PersistentVolumeClaim.class).allMatch(Acceptance::wasNeverBound)) {
      return List.of();
    }
    Optional<StatefulSet> there = observed.like(wanted).map(StatefulSet.class::cast);
    if (there.isEmpty()) {
      return withPods(
          claims(wanted, planned, observed).stream()
              .filter(claim -> isUnused(claim, observed) && !hasTemplate(claim, planned))
              .toList(),
          observed);
    }
    List<PersistentVolumeClaim> templates = VolumeExpansion.templates(there.get().getSpec());
    List<PersistentVolumeClaim> claims =
        claims(wanted, templates, observed).stream()
            .filter(claim -> !moves || isUnused(claim, observed))
            .toList();
    List<HasMetadata> objects = withPods(claims, observed);
    boolean isReplaced =
        (!claims.isEmpty() || (planned.isEmpty() && !moves && hasNeverRun(wanted, observed)))
            && claims.stream().allMatch(claim -> isUnused(claim, observed))
            && !templates.stream().allMatch(template -> hasTemplate(template, planned))
            // A pod may use a claim that lacks the labels of the cluster.
            && (moves
                || observed
                    .all(Pod.class)
                    .filter(pod -> isOf(wanted, pod))
                    .allMatch(objects::contains));
    return isReplaced ? Stream.concat(there.stream(), objects.stream()).toList() : List.of();
  }

  /** Checks for the first deployment, whose claims a quota or a policy may have refused. */
  private static boolean hasNeverRun(StatefulSet set, ExistingObjects observed) {
    return StateValues.of(
            Optional.ofNullable(set.getMetadata().getLabels().get(InternalLabels.INSTANCE))
                .flatMap(observed::state))
        .read(StateField.UNFINISHED)
        .filter(Unfinished::isFirst)
        .isPresent();
  }

  private static List<PersistentVolumeClaim> claims(
      StatefulSet set, List<PersistentVolumeClaim> templates, ExistingObjects observed) {
    return observed
        .all(PersistentVolumeClaim.class)
        .filter(claim ->
            templates.stream()
                .anyMatch(template -> VolumeExpansion.ordinal(set, template, claim).isPresent()))
        .toList();
  }

  private static boolean isUnused(PersistentVolumeClaim claim, ExistingObjects observed) {
    return Acceptance.wasNeverBound(claim)
        && pods(claim, observed).allMatch(pod -> pod.getSpec().getNodeName() == null);
  }

  private static boolean hasTemplate(
      PersistentVolumeClaim claim, List<PersistentVolumeClaim> templates) {
    return templates.stream()
        .anyMatch(template ->
            VolumeExpansion.haveSameClass(template, claim)
                && !VolumeExpansion.isLarger(template, claim)
                && !VolumeExpansion.isLarger(claim, template));
  }

  private static List<HasMetadata> withPods(
      List<PersistentVolumeClaim> claims, ExistingObjects observed) {
    List<HasMetadata> objects = new ArrayList<>();
    claims.stream().flatMap(claim -> pods(claim, observed)).distinct().forEach(objects::add);
    objects.addAll(claims);
    return objects;
  }

  private static Stream<Pod> pods(PersistentVolumeClaim claim, ExistingObjects observed) {
    return observed
        .all(Pod.class)
        .filter(pod -> claim.getMetadata().getName().endsWith("-" + pod.getMetadata().getName()));
  }

  private static boolean isOf(StatefulSet set, Pod pod) {
    return pod.getMetadata()
        .getName()
        .replaceFirst("-\\d+$", "")
        .equals(set.getMetadata().getName());
  }
}
