package dev.slipway.kubernetes.internal.review;

import dev.slipway.core.model.PrintableText;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.change.ChangeItem;
import dev.slipway.kubernetes.internal.change.ChangeRisk;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.detail.Cause;
import dev.slipway.kubernetes.internal.detail.ChangeReason;
import dev.slipway.kubernetes.internal.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.detail.ResourceRef;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.image.PatchRecord;
import dev.slipway.kubernetes.internal.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.risk.RiskCode;
import dev.slipway.kubernetes.internal.session.PodNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the risks of undone patches, and those of the steps that delete a cluster. */
public final class StepRisks {
  private StepRisks() {}

  /** Returns the patches of earlier deployments that this one lacks. */
  public static List<ChangeRisk> ofPatches(Difference difference) {
    return ofPatches(difference.objects().keySet(), difference.observed());
  }

  public static List<ChangeRisk> ofPatches(
      Collection<HasMetadata> changed, ExistingObjects observed) {
    return changed.stream()
        .flatMap(wanted ->
            observed
                .like(wanted)
                .map(there -> PatchRecord.undone(there, wanted))
                .filter(paths -> !paths.isEmpty())
                .map(paths -> ofPatch(wanted, paths))
                .stream())
        .toList();
  }

  private static ChangeRisk ofPatch(HasMetadata object, List<String> paths) {
    ChangeItem cause =
        new ChangeItem(
            Action.PATCH,
            ChangeSubject.of(object),
            paths.stream().<Cause>map(ChangeReason.OTHER_VALUES::of).toList());
    return ChangeRisk.ofChanges(RiskCode.UNDONE_PATCH, List.of(cause), ResourceRef.of(object))
        .naming(paths.stream().map(PrintableText::escaped).toList());
  }

  /** Returns the risks of the steps that delete a cluster. */
  public static List<ChangeRisk> ofDeletion(ClusterPlan plan, List<ChangeStep> steps) {
    List<ChangeRisk> risks = new ArrayList<>();
    Set<String> brokers = new HashSet<>(PodNames.nodes(plan, NodeRole.BROKER));
    brokers.add(plan.workload(NodeRole.BROKER).orElseThrow().name());
    for (ChangeStep step : steps) {
      if (step.kind() == Step.Kind.DISCARD) {
        risks.add(ChangeRisk.ofChanges(RiskCode.DELETED_VOLUMES, step.changes()));
      } else if (step.kind() == Step.Kind.VACATE) {
        risks.add(ChangeRisk.ofChanges(RiskCode.DELETED_NAMESPACES, step.changes()));
      } else if (step.kind() == Step.Kind.STOP
          && step.changes().stream()
              .flatMap(change -> change.subject().resource().stream())
              .anyMatch(object -> brokers.contains(object.name()))) {
        risks.add(ChangeRisk.ofChanges(RiskCode.STOPPED_BROKERS, step.changes()));
        if (plan.spec().kafka().storage() instanceof StorageSpec.Ephemeral) {
          risks.add(ChangeRisk.ofChanges(RiskCode.RECORDS_LOST_BY_STOP, step.changes()));
        }
      }
    }
    return risks;
  }
}
